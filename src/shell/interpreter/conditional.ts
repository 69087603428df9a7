/**
 * Evaluates `[[ … ]]`: no field splitting, with pattern and regular expression matching. Follows
 * the bash manual, 3.2.5.2.
 */
import { checkNesting } from '../../kernel/limits.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import {
  expandArithmetic,
  type Expansion,
  expandPattern,
  expandText,
} from '../expansion/expand.ts';
import { ExpansionError } from '../expansion/expansion-error.ts';
import { compilePattern } from '../expansion/pattern.ts';
import { posixToRegExpSource } from '../../lib/posix-regexp.ts';
import type { Word } from '../syntax/syntax.ts';
import { evaluateTest } from '../builtins/test-expression.ts';

/** A word, or an operator such as `&&` or `(`. */
export type ConditionItem = Word | string;

const unary = /^-[a-zA-Z]$/;

export class ConditionalExpression {
  private readonly items: readonly ConditionItem[];
  private readonly expansion: Expansion;
  private at = 0;

  constructor(items: readonly ConditionItem[], expansion: Expansion) {
    this.items = items;
    this.expansion = expansion;
  }

  *isTrue(): Coroutine<boolean> {
    const result = yield* this.or(true);
    if (this.at < this.items.length)
      throw new ExpansionError('syntax error in conditional expression');
    return result;
  }

  /** @param isEvaluated false to parse a short-circuited operand without evaluating it. */
  private *or(isEvaluated: boolean, depth = 0): Coroutine<boolean> {
    let result = yield* this.and(isEvaluated, depth);
    while (this.take('||')) {
      const other = yield* this.and(isEvaluated && !result, depth);
      result ||= other;
    }
    return result;
  }

  private *and(isEvaluated: boolean, depth: number): Coroutine<boolean> {
    let result = yield* this.primary(isEvaluated, depth);
    while (this.take('&&')) {
      const other = yield* this.primary(isEvaluated && result, depth);
      result &&= other;
    }
    return result;
  }

  private *primary(isEvaluated: boolean, depth: number): Coroutine<boolean> {
    checkNesting(depth);
    if (this.take('!')) return !(yield* this.primary(isEvaluated, depth + 1));
    if (this.take('(')) {
      const inner = yield* this.or(isEvaluated, depth + 1);
      if (!this.take(')')) throw new ExpansionError("expected `)'");
      return inner;
    }
    const first = this.items[this.at];
    if (first === undefined || typeof first === 'string')
      throw new ExpansionError('syntax error in conditional expression');
    this.at += 1;
    const next = this.items[this.at];
    const name = plain(first);
    if (
      unary.test(name) &&
      next !== undefined &&
      typeof next !== 'string' &&
      !isOperator(plain(next))
    ) {
      this.at += 1;
      return isEvaluated && (yield* this.unary(name, next));
    }
    const operator = next === '<' || next === '>' ? next : next === undefined ? '' : plain(next);
    if (typeof next === 'string' ? operator === '' : !isOperator(operator))
      return isEvaluated && (yield* expandText(first, this.expansion)) !== '';
    const right = this.items[this.at + 1];
    if (right === undefined || typeof right === 'string')
      throw new ExpansionError('unexpected argument to conditional binary operator');
    this.at += 2;
    return isEvaluated && (yield* this.binary(first, operator, right));
  }

  private *unary(operator: string, word: Word): Coroutine<boolean> {
    const text = yield* expandText(word, this.expansion);
    const { state, process } = this.expansion;
    const [, array, key = ''] = /^(\w+)\[(.*)\]$/.exec(text) ?? [];
    if (operator === '-v')
      return (
        (array === undefined ? state.get(text, process) : state.element(array, key)) !== undefined
      );
    if (operator === '-o') return state.options.has(text);
    return resultOrThrow(evaluateTest([operator, text], process, true));
  }

  private *binary(left: Word, operator: string, right: Word): Coroutine<boolean> {
    const { expansion } = this;
    const text = yield* expandText(left, expansion);
    if (/^[!=]?=$/.test(operator)) {
      const pattern = compilePattern(
        yield* expandPattern(right, expansion),
        expansion.state.options,
        true,
      );
      return pattern.test(text) === (operator !== '!=');
    }
    if (operator === '=~') return yield* this.matchRegExp(text, right);
    const other = yield* expandText(right, expansion);
    if (!/^-(eq|ne|lt|le|gt|ge)$/.test(operator))
      return resultOrThrow(evaluateTest([text, operator, other], expansion.process, true));
    const [a, b] = [text, other].map((one) => String(expandArithmetic(one || '0', expansion)));
    return resultOrThrow(evaluateTest([a ?? '', operator, b ?? ''], expansion.process, true));
  }

  /** `=~`. Quoted parts of the regular expression match literally. Sets BASH_REMATCH. */
  private *matchRegExp(text: string, word: Word): Coroutine<boolean> {
    let source = '';
    for (const part of word) {
      const value = yield* expandText([part], this.expansion);
      source += part.isQuoted ? value.replaceAll(/[.*+?^${}()|[\]\\/]/g, String.raw`\$&`) : value;
    }
    let found: RegExpExecArray | null;
    try {
      found = linearRegExp(
        posixToRegExpSource(source, true),
        this.expansion.state.options.has('nocasematch') ? 'i' : '',
      ).exec(text);
    } catch {
      throw new ExpansionError(`[[: invalid regular expression \`${source}'`);
    }
    const pieces = found === null ? [] : [...found];
    this.expansion.state.setArray(
      'BASH_REMATCH',
      pieces.map((piece, at) => [String(at), (piece as string | undefined) ?? ''] as const),
    );
    return found !== null;
  }

  private take(item: string): boolean {
    if (this.items[this.at] !== item) return false;
    this.at += 1;
    return true;
  }
}

const isOperator = (text: string): boolean =>
  /^([!=]?=|=~|-(eq|ne|lt|le|gt|ge|nt|ot|ef))$/.test(text);

const plain = (word: ConditionItem): string =>
  typeof word !== 'string' && word.length === 1 && word[0]?.type === 'text' && !word[0].isQuoted
    ? word[0].text
    : '';

function resultOrThrow(result: boolean | string): boolean {
  if (typeof result === 'string') throw new ExpansionError(`[[: ${result}`);
  return result;
}
