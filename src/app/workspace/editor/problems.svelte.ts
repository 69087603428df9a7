/** The problems of the text in the editor. The director's worker finds those of YAML. */
import type { Director, LineEdit, YamlProblem } from '../../../worker/protocol.ts';
import { LiveQuery } from '../../state/live-query.svelte.ts';
import { guide } from '../guide.ts';
import type { JavaScriptProblem } from './javascript/problem.ts';
import type { Diagnostic } from './monaco.ts';
import { explainJavaScriptCause, explainYamlCause } from './problem-text.ts';

export interface CheckedText {
  /** Identifies the file. */
  readonly key: string;
  readonly text: string;
  readonly mayBePatch: boolean;
  /** The file's path if it is JavaScript, and not YAML. */
  readonly scriptPath: string | undefined;
}

interface Problems {
  readonly yaml?: readonly YamlProblem[];
  readonly javaScript?: readonly JavaScriptProblem[];
}

async function findProblems(director: Director, checked: CheckedText): Promise<Problems> {
  const { text, mayBePatch, scriptPath } = checked;
  if (scriptPath === undefined) return { yaml: await director.yamlProblems(text, mayBePatch) };
  const { findJavaScriptProblems } = await import('./javascript/find-problems.ts');
  return { javaScript: findJavaScriptProblems(scriptPath, text) };
}

/** A text is checked after this pause in typing, in real ms. */
const PAUSE_MS = 450;

/** Whether the cause is a character that looks right, so that it is hard to correct by hand. */
const isLookalike = ({ cause }: YamlProblem): boolean =>
  ['character', 'unusualSpace', 'tab'].includes(cause.key);

export class EditorProblems {
  readonly #query: LiveQuery<CheckedText, CheckedText & { readonly problems: Problems }>;
  readonly #shown: () => CheckedText | undefined;

  /** @param shown returns the text to check, or undefined for none. */
  constructor(shown: () => CheckedText | undefined) {
    this.#shown = shown;
    this.#query = new LiveQuery({
      about: () => shown() ?? false,
      async ask(director, checked) {
        const problems = await findProblems(director, checked).catch((error: unknown) =>
          console.warn('the text could not be checked', error),
        );
        return { ...checked, problems: problems || {} };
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
    const { yaml = [], javaScript = [] } = this.#problems ?? {};
    return [
      ...yaml.map(({ line, cause }) => ({
        line,
        column: (lines[line - 1] ?? '').search(/[^ ]|$/) + 1,
        message: explainYamlCause(cause),
      })),
      ...javaScript.map(({ cause, ...place }) => ({
        ...place,
        message: explainJavaScriptCause(cause),
      })),
    ];
  });

  /** The fix of the first problem. In a task to solve alone, only lookalike characters have one. */
  get fix(): readonly LineEdit[] | undefined {
    const problems = this.#problems?.yaml ?? [];
    const [first] = problems;
    if (first === undefined) return undefined;
    if (!isLookalike(first)) return guide.current.helpLevel === 'automatic' ? first.fix : undefined;
    const edits = problems.filter(isLookalike).flatMap(({ fix = [] }) => fix);
    return [...new Map(edits.map((edit) => [edit.line, edit])).values()];
  }

  /** Checks the text now. Returns false if there is no result for the text that is then shown. */
  async check(): Promise<boolean> {
    return (await this.#query.refresh()) !== undefined;
  }
}
