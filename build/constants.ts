/**
 * Finds large constant properties, such as help texts and tables. The profiled copy of the bundle has a
 * getter for each, so that code coverage shows which ones are never read.
 */
import type { Bundle } from './bundle.ts';
import { childrenOf, indexFrom, isFunction, type Node, type Span } from './syntax.ts';

/** A property of an object literal that is outside any function and has a constant value. */
export interface Constant extends Span {
  readonly key: Node;
  readonly value: Node;
}

/** Characters. A shorter property is no larger than its getter. */
const minLength = 40;

/** Returns the constants sorted by offset, nested ones included. */
export function findConstants({ statements }: Bundle): readonly Constant[] {
  const constants: Constant[] = [];
  const visit = (node: Node): void => {
    if (isFunction(node) || /^(PropertyDefinition|StaticBlock|ObjectPattern)$/.test(node.type))
      return;
    const { start, end, key, value } = node as Node & Constant;
    if (isDataProperty(node) && end - start >= minLength && isConstant(value)) {
      constants.push({ start, end, key, value });
    }
    childrenOf(node).forEach(visit);
  };
  statements.forEach(visit);
  return constants.toSorted((a, b) => a.start - b.start);
}

export interface InstrumentedCode {
  readonly code: string;
  /** Converts an offset in the instrumented code to one in the bundle. */
  readonly originalOffset: (offset: number) => number;
}

/** Returns the bundle as a script in which each `key: value` is a getter that evaluates it once. */
export function withGetters(original: string, constants: readonly Constant[]): InstrumentedCode {
  const edits = constants
    .flatMap(({ key, value, end }, index) => [
      { start: key.start, end: key.start, text: 'get ' },
      { start: key.end, end: value.start, text: `(){return $constants[${index}]??=(` },
      { start: value.end, end, text: ')}' },
    ])
    .toSorted((a, b) => a.start - b.start);
  let code = `'use strict';(()=>{const $constants=[];`;
  let copied = 0;
  /** The unchanged stretches of the instrumented code, and where each starts in the original. */
  const stretches: (Span & { readonly origin: number })[] = [];
  for (const { start, end, text } of [...edits, { start: Infinity, end: Infinity, text: '' }]) {
    const unchanged = original.slice(copied, start);
    stretches.push({ start: code.length, end: code.length + unchanged.length, origin: copied });
    code += unchanged + text;
    copied = end;
  }
  return {
    code: `${code}\n})();`,
    originalOffset(offset) {
      const stretch = stretches[indexFrom(stretches, offset + 1) - 1];
      return stretch ? stretch.origin + Math.min(offset, stretch.end) - stretch.start : 0;
    },
  };
}

const isDataProperty = (node: Node): boolean =>
  node.type === 'Property' &&
  node['kind'] === 'init' &&
  !['method', 'shorthand', 'computed'].some((field) => node[field] === true);

/** Returns whether an expression consists of literals and variables only. */
function isConstant(node: Node): boolean {
  if (!constantTypes.has(node.type)) return false;
  return node.type === 'MemberExpression' || childrenOf(node).every(isConstant);
}

const constantTypes = new Set([
  'Literal',
  'TemplateLiteral',
  'TemplateElement',
  'ArrayExpression',
  'ObjectExpression',
  'Property',
  'Identifier',
  'UnaryExpression',
  'MemberExpression',
]);
