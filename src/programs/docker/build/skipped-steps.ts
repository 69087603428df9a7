/** Records the steps that a build skips, and decides whether it may skip any. */
import { summarize } from '../../../host/runtime/stand-in/run.ts';

/** The comment of a skipped step in an image's history. */
export const skippedComment = 'skipped by Kubarium';

export class SkippedSteps {
  /** Whether the user has agreed to a stand-in: for builds, for the new image, or for a base. */
  isAllowed: boolean;
  /** The full text of each skipped instruction, in order. */
  readonly texts = new Set<string>();
  /** Whether a skipped step would have read files of the context, directly or as a compiled file. */
  readsContext = false;

  constructor(isAllowed: boolean) {
    this.isAllowed = isAllowed;
  }

  /** The instructions, each as one short line. */
  get lines(): string[] {
    return [...this.texts].map((text) => summarize([text]));
  }
}
