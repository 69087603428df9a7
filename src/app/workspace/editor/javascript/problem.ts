/** An error in JavaScript, as data. */
import type { messages } from '../../../locales/en/javascript-problems.ts';

type Messages = typeof messages;

export type JavaScriptCause = {
  [Key in keyof Messages]: { readonly key: Key } & (Parameters<Messages[Key]> extends [infer Values]
    ? Values
    : unknown);
}[keyof Messages];

export interface JavaScriptProblem {
  /** Lines and columns start at 1. */
  readonly line: number;
  readonly column: number;
  /** Without it, the problem reaches to the end of the line. */
  readonly length?: number | undefined;
  readonly cause: JavaScriptCause;
}
