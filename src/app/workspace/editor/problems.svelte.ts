/** The problems of the text in the editor. The director's worker finds them. */
import type { LineEdit, YamlProblem } from '../../../worker/protocol.ts';
import { help } from '../../learning/diagnosis/help.svelte.ts';
import { lesson } from '../../learning/lesson/lesson.svelte.ts';
import { LiveQuery } from '../../state/live-query.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import type { Diagnostic } from './monaco.ts';
import { explainYamlCause } from './problem-text.ts';

export interface CheckedText {
  /** Identifies the file. */
  readonly key: string;
  readonly text: string;
  readonly mayBePatch: boolean;
}

/** A text is checked after this pause in typing, in real ms. */
const PAUSE_MS = 450;

/** Whether the cause is a character that looks right, so that it is hard to correct by hand. */
const isLookalike = ({ cause }: YamlProblem): boolean =>
  ['character', 'unusualSpace', 'tab'].includes(cause.key);

/** Whether a text is an unchanged file of the lesson, whose errors the learner is to find. */
export function isUntriedStarter(path: string, text: string): boolean {
  const open = lesson.module?.lesson;
  if (open === undefined || help.showsCauses) return false;
  const starters = [open, ...open.steps].flatMap(({ setup }) => setup?.files ?? []);
  if (!starters.some((file) => file.text === text)) return false;
  // The texts are read again after each command.
  const lines = world.terminalTexts.flatMap((terminal) => terminal.text.split('\n'));
  return !lines.some((line) => /error/i.test(line) && line.includes(path));
}

export class EditorProblems {
  readonly #query: LiveQuery<
    CheckedText,
    CheckedText & { readonly problems: readonly YamlProblem[] }
  >;
  readonly #shown: () => CheckedText | undefined;

  /** @param shown returns the text to check, or undefined for none. */
  constructor(shown: () => CheckedText | undefined) {
    this.#shown = shown;
    this.#query = new LiveQuery({
      about: () => shown() ?? false,
      async ask(director, checked) {
        const problems = await director
          .yamlProblems(checked.text, checked.mayBePatch)
          .catch((error: unknown) => console.warn('the text could not be checked', error));
        return { ...checked, problems: problems || [] };
      },
      follows: 'nothing',
      delayMs: PAUSE_MS,
    });
  }

  readonly #problems = $derived.by(() =>
    this.#query.last?.key === this.#shown()?.key ? this.#query.last?.problems : undefined,
  );

  /** The problems in the page's language. */
  readonly diagnostics = $derived.by((): readonly Diagnostic[] => {
    const lines = this.#query.last?.text.split('\n') ?? [];
    return (this.#problems ?? []).map(({ line, cause }) => ({
      line,
      column: (lines[line - 1] ?? '').search(/[^ ]|$/) + 1,
      message: explainYamlCause(cause),
    }));
  });

  /** The fix of the first problem. In a task to solve alone, only lookalike characters have one. */
  get fix(): readonly LineEdit[] | undefined {
    const problems = this.#problems ?? [];
    const [first] = problems;
    if (first === undefined) return undefined;
    if (!isLookalike(first)) return help.level === 'automatic' ? first.fix : undefined;
    const edits = problems.filter(isLookalike).flatMap(({ fix = [] }) => fix);
    return [...new Map(edits.map((edit) => [edit.line, edit])).values()];
  }

  /** Checks the text now. Returns false if there is no result for the text that is then shown. */
  async check(): Promise<boolean> {
    return (await this.#query.refresh()) !== undefined;
  }
}
