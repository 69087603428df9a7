/**
 * Parses label selector strings with a finite automaton. The rules and errors are those of
 * apimachinery pkg/labels/selector.go.
 */
import { ParseError } from '../lib/parse-error.ts';
import { fieldErrorText, invalid } from './field.ts';
import { isQualifiedName } from './name-rules.ts';
import type { Operator, Requirement } from './selectors.ts';

type TokenKind = 'word' | 'comparison' | 'membership' | '!' | '(' | ')' | ',' | 'end';

/** The tokens other than plain words. */
const symbols = new Map<string, { readonly kind: TokenKind; readonly operator?: Operator }>([
  ['=', { kind: 'comparison', operator: '=' }],
  ['==', { kind: 'comparison', operator: '==' }],
  ['!=', { kind: 'comparison', operator: '!=' }],
  ['>', { kind: 'comparison', operator: 'gt' }],
  ['<', { kind: 'comparison', operator: 'lt' }],
  ['in', { kind: 'membership', operator: 'in' }],
  ['notin', { kind: 'membership', operator: 'notin' }],
  ['!', { kind: '!' }],
  ['(', { kind: '(' }],
  [')', { kind: ')' }],
  [',', { kind: ',' }],
  ['', { kind: 'end' }],
]);

/** A state is named after the text that was read last. */
type StateName =
  | 'start'
  | 'requirement'
  | 'separator'
  | 'not'
  | 'key'
  | 'comparison'
  | 'membership'
  | 'open'
  | 'item'
  | 'oddComma'
  | 'evenComma';

interface State {
  readonly on: Readonly<Partial<Record<TokenKind, StateName>>>;
  /** The meaning of a word here. A value that is left out is empty. */
  readonly reads?: 'key' | 'value';
  readonly expected: string;
}

const endings = { ',': 'separator', end: 'requirement' } as const;

const states: Readonly<Record<StateName, State>> = {
  start: {
    on: { word: 'key', '!': 'not', end: 'start' },
    reads: 'key',
    expected: "!, identifier, or 'end of string'",
  },
  requirement: { on: endings, expected: "',' or 'end of string'" },
  separator: { on: { word: 'key', '!': 'not' }, reads: 'key', expected: "identifier after ','" },
  not: { on: { word: 'requirement' }, reads: 'key', expected: 'identifier' },
  key: {
    on: { comparison: 'comparison', membership: 'membership', ...endings },
    expected: 'in, notin, =, ==, !=, gt, lt',
  },
  comparison: { on: { word: 'requirement', ...endings }, reads: 'value', expected: 'identifier' },
  membership: { on: { '(': 'open' }, expected: "'('" },
  open: {
    on: { word: 'item', ',': 'oddComma', ')': 'requirement' },
    reads: 'value',
    expected: "',', ')' or identifier",
  },
  item: { on: { ',': 'oddComma', ')': 'requirement' }, expected: "',' or ')'" },
  // Upstream accepts `(a,)` and `(a,,,)`, but not `(a,,)`.
  oddComma: {
    on: { word: 'item', ',': 'evenComma', ')': 'requirement' },
    reads: 'value',
    expected: "',', or identifier",
  },
  evenComma: {
    on: { word: 'item', ',': 'oddComma' },
    reads: 'value',
    expected: "',', or identifier",
  },
};

/** Matches each token. The end is an empty token, and so is unusual white space. */
const tokenPattern = /[=!]=?|[(),<>]|[^\s=!(),<>]+|(?![ \t\r\n])/g;

/** Returns the requirements in the order in which they are written. Throws a ParseError. */
export function parseRequirements(text: string): readonly Requirement[] {
  const found: { key: string; operator: Operator; values: string[] }[] = [];
  let state: StateName = 'start';
  for (const token of text.match(tokenPattern) ?? []) {
    const current: State = states[state];
    const { on, reads } = current;
    const symbol = symbols.get(token);
    const isWord: boolean =
      symbol === undefined || (symbol.kind === 'membership' && state !== 'key');
    const next: StateName | undefined = isWord ? on.word : symbol && on[symbol.kind];
    if (next === undefined) throw syntaxError(state, token);

    const last = found.at(-1);
    if (reads === 'key' && isWord)
      found.push({ key: checkKey(token), operator: state === 'not' ? '!' : 'exists', values: [] });
    else if (reads === 'value') last?.values.push(isWord ? token : '');
    else if (last && symbol?.operator) last.operator = symbol.operator;
    if (token === '') break;
    state = next;
  }
  for (const each of found)
    if (each.values.length > 1) each.values = [...new Set(each.values)].sort();
  return found;
}

const requirementError = (message: string): ParseError =>
  new ParseError(`unable to parse requirement: ${message}`);

function syntaxError(state: StateName, token: string): ParseError {
  const comma = state === 'membership' ? '' : ',';
  const message = `found '${token}'${comma} expected: ${states[state].expected}`;
  const isBetweenRequirements = ['start', 'requirement', 'separator'].includes(state);
  return isBetweenRequirements ? new ParseError(message) : requirementError(message);
}

function checkKey(key: string): string {
  const problems = isQualifiedName(key);
  if (problems.length === 0) return key;
  throw requirementError(fieldErrorText(invalid('<nil>', key, problems.join('; '))));
}
