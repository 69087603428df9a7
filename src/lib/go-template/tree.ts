/** Parsed templates. */
import type { Value } from './value.ts';

/** A text that was parsed, with the name that errors give it. */
export interface Source {
  readonly name: string;
  readonly text: string;
}

/** A whole text, or one `define` in it. */
export interface Template {
  readonly name: string;
  readonly source: Source;
  readonly body: readonly Statement[];
}

/** A part of a template as an error cites it. Its text has normalised spaces. */
export interface Excerpt {
  readonly offset: number;
  readonly text: string;
}

/** An operand without fields. The text of a variable or a function is its name. */
export type Term = Excerpt &
  (
    | { readonly kind: 'dot' | 'nil' | 'variable' | 'function' }
    | { readonly kind: 'constant'; readonly value: Value }
    | { readonly kind: 'group'; readonly pipeline: Pipeline }
  );

/** A term with any number of fields: `1`, `.a.b`, `(f 1).a`. */
export interface Operand extends Excerpt {
  readonly term: Term;
  readonly fields: readonly string[];
}

export interface Command extends Excerpt {
  readonly head: Operand;
  readonly args: readonly Operand[];
  /** Whether the previous command's result is one more argument. */
  readonly isPiped: boolean;
}

export interface Pipeline extends Excerpt {
  /** The variables that get the result. */
  readonly targets: readonly string[];
  /** Whether the targets are new variables. */
  readonly declares: boolean;
  readonly commands: readonly Command[];
}

export interface Block {
  readonly kind: 'if' | 'with' | 'range';
  readonly pipeline: Pipeline;
  readonly body: Statement[];
  readonly otherwise: Statement[];
}

export interface Invocation extends Excerpt {
  readonly kind: 'invocation';
  readonly name: string;
  readonly pipeline: Pipeline | undefined;
}

export type Jump = 'break' | 'continue';

/** A string is text to print. */
export type Statement =
  | string
  | Block
  | Invocation
  | { readonly kind: 'action'; readonly pipeline: Pipeline }
  | { readonly kind: 'jump'; readonly jump: Jump };

/** Whether a template has only white space. Such a template never replaces another. */
export function isBlank({ body }: Template): boolean {
  return body.every((statement) => typeof statement === 'string' && statement.trim() === '');
}

/** Returns `NAME:LINE` for an offset. */
export const locationOf = ({ name, text }: Source, offset: number): string =>
  `${name}:${text.slice(0, offset).split('\n').length}`;
