/**
 * What a learner hands in: the history itself, and who played it. What the file says was reached is a
 * claim; a replay shows whether it is so.
 */
import type { SessionFile } from '../world/session-file.ts';

export interface LessonResult {
  /** As the learner wrote it; may be empty. */
  readonly name: string;
  /** When it was handed over, on the learner's clock: `2026-03-01T09:30:00.000Z`. */
  readonly at: string;
  /** Steps that were solved, by id. */
  readonly reached: readonly string[];
  /** The edition of the lesson that was taken; 1 without it. */
  readonly edition?: number;
}

export interface ResultFile extends SessionFile {
  readonly result: LessonResult;
}

/** The steps that a learner has solved; what was only shown is nobody's. */
export function reachedIn(view: {
  readonly isShown?: true;
  readonly step?: string;
  readonly steps: readonly { readonly id: string; readonly solvedAt?: number }[];
}): readonly string[] {
  const shown = view.isShown === true ? view.step : undefined;
  return view.steps
    .filter(({ id, solvedAt }) => solvedAt !== undefined && id !== shown)
    .map(({ id }) => id);
}

/** What a file says; undefined when it is a session that nobody handed in. */
export function resultOf(session: unknown): LessonResult | undefined {
  const { result } = session as { readonly result?: Partial<LessonResult> };
  if (typeof result !== 'object' || result === null) return undefined;
  const { name, at, reached, edition = 1 } = result;
  return {
    name: typeof name === 'string' ? name : '',
    at: typeof at === 'string' ? at : '',
    reached: Array.isArray(reached) ? reached.filter((id) => typeof id === 'string') : [],
    edition: Number.isInteger(edition) && edition > 1 ? edition : 1,
  };
}
