/** The syntax tree of a template. Follows Go's text/template/parse/node.go. */
import { byteLength } from '../../kernel/bytes.ts';
import type { Value } from './value.ts';

export interface Pipeline {
  readonly type: 'pipeline';
  readonly at: number;
  readonly variables: readonly string[];
  readonly isAssignment: boolean;
  readonly commands: readonly Command[];
}

export interface Command {
  readonly type: 'command';
  readonly at: number;
  readonly operands: readonly Operand[];
}

export type Operand =
  | Pipeline
  | { readonly type: 'dot' | 'nil'; readonly at: number }
  | { readonly type: 'constant'; readonly at: number; readonly text: string; readonly value: Value }
  | { readonly type: 'function' | 'variable'; readonly at: number; readonly name: string }
  /** `.a.b`, `$x.a` or `(f).a`. */
  | {
      readonly type: 'fields';
      readonly at: number;
      readonly of: Operand;
      readonly names: readonly string[];
    };

export interface Block {
  readonly type: 'if' | 'range' | 'with';
  readonly pipeline: Pipeline;
  readonly body: readonly Statement[];
  readonly otherwise: readonly Statement[];
}

export interface Invocation {
  readonly type: 'template';
  readonly at: number;
  readonly name: string;
  readonly pipeline: Pipeline | undefined;
}

export type Statement =
  | Pipeline
  | Block
  | Invocation
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'break' | 'continue' };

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

export type Expression = Operand | Command | Invocation;

/** Returns an expression as Go's error messages quote it. */
export function sourceOf(node: Expression): string {
  const inParens = (each: Operand) =>
    each.type === 'pipeline' ? `(${sourceOf(each)})` : sourceOf(each);
  switch (node.type) {
    case 'pipeline': {
      const sign = node.isAssignment ? '=' : ':=';
      const declared = node.variables.length === 0 ? '' : `${node.variables.join(', ')} ${sign} `;
      return declared + node.commands.map(sourceOf).join(' | ');
    }
    case 'command':
      return node.operands.map(inParens).join(' ');
    case 'template':
      return `{{template ${JSON.stringify(node.name)}${node.pipeline ? ` ${sourceOf(node.pipeline)}` : ''}}}`;
    case 'fields':
      return `${node.of.type === 'dot' ? '' : inParens(node.of)}.${node.names.join('.')}`;
    case 'constant':
      return node.text;
    case 'function':
    case 'variable':
      return node.name;
    default:
      return node.type === 'dot' ? '.' : 'nil';
  }
}

/** Returns the line of a position, counted from 1, and its column in bytes, counted from 0. */
export function lineAndColumn({ text }: Source, at: number): [number, number] {
  const lines = text.slice(0, at).split('\n');
  return [lines.length, byteLength(lines.at(-1) ?? '')];
}

/** Whether a template has only white space. Such a template never replaces another. */
export const isBlank = ({ body }: Template): boolean =>
  body.every((node) => node.type === 'text' && node.text.trim() === '');
