/**
 * Gives the commonest errors the messages that they have in V8, which are those that a search finds.
 *
 * Simplified (Node.js): The engine is QuickJS. Rare errors have other messages, and a position may be a little early.
 */
import { sourceLine, type SourcePosition } from '../loader/sources.ts';
import { iteratedLists, maxLineLength, moveToCulprit } from './culprit.ts';

const wordings: readonly (readonly [RegExp, string])[] = [
  [/^cannot read property ('.*') of (\w+)$/, 'Cannot read properties of $2 (reading $1)'],
  [/^cannot set property ('.*') of (\w+)$/, 'Cannot set properties of $2 (setting $1)'],
  [/^cannot (read|set) property of (\w+)$/, 'Cannot $1 properties of $2'],
  [/^(\S+) is not initialized$/, "Cannot access '$1' before initialization"],
  [/^circular reference$/, 'Converting circular structure to JSON'],
  [/^unexpected token: 'undefined'$/, '"undefined" is not valid JSON'],
  [/^unexpected token: '(.).*'$/, "Unexpected token '$1', the text is not valid JSON"],
  [/^(unexpected token in expression:|Unexpected token) ''$/, 'Unexpected end of input'],
  [/^unexpected token in expression: /, 'Unexpected token '],
  [/^unexpected (end of string|character)$/, 'Invalid or unexpected token'],
  [/^unsupported keyword: (\w+)$/, "Unexpected token '$1'"],
  [
    /^Could not find export ('.*') in module ('.*')$/,
    'The requested module $2 does not provide an export named $1',
  ],
];

const keywords = /^(if|for|while|switch|catch|function|async|return|await)$/;

/** Whether a name such as `console.log` is a function among the globals. */
const isGlobalFunction = (name: string): boolean =>
  typeof name
    .split('.')
    .reduce<unknown>((owner, key) => Reflect.get(Object(owner), key), globalThis) === 'function';

/**
 * Returns the calls that may have failed, innermost first. QuickJS points to the last name that it has
 * read, which is in the callee or in its arguments.
 */
function callsAround(text: string, column: number): { name: string; index: number }[] {
  const open: { name: string; index: number }[] = [];
  const around: typeof open = [];
  const code = text.replace(/(['"`])(?:\\.|(?!\1).)*\1/g, (string) => ' '.repeat(string.length));
  for (const { 0: token, index } of code.matchAll(/[\w$.?#]*\(|[){}]/g)) {
    const call =
      token === ')' || token === '}' ? open.pop() : void open.push({ name: token, index });
    if (call && index >= column) around.push(call);
  }
  const calls = [...around, ...open.reverse()].filter(({ index }) => index <= column);
  // A call outside the enclosing block has only passed a callback.
  const block = calls.findIndex(({ name }, i) => name === '{' && i > 0);
  return calls
    .slice(0, block < 0 ? undefined : block)
    .map(({ name, index }) => ({ name: name.slice(0, -1), index }))
    .filter(({ name }) => name !== '' && !keywords.test(name) && !isGlobalFunction(name));
}

function wordNotIterable(message: string, position: SourcePosition): string | undefined {
  const lists = iteratedLists(position);
  // A missing list is most likely an optional field of the outer loop's item.
  const field = lists.findLast(({ name }) => name.includes('.'));
  if (field && message.endsWith('of undefined'))
    Object.assign(position, { line: field.line, column: field.column });
  return lists[0] && `${lists.map(({ name }) => name).join(' or ')} is not iterable`;
}

/** Returns a message that needs the line of code. May move the position to the culprit. */
function wordFromSource(
  { message, name }: Error,
  text: string,
  position: SourcePosition,
): string | undefined {
  if (/^not a (function|constructor)$/.test(message)) {
    const calls = callsAround(text, position.column - 1);
    const names = calls.map((call) => call.name.replace(/^\./, '(...).'));
    if (calls[0]) position.column = calls[0].index + calls[0].name.lastIndexOf('.') + 2;
    return calls[0] && `${names.join(' or ')} is ${message}`;
  }
  const readOnly = /^'(.*)' is read-only$/.exec(message)?.[1];
  if (readOnly && text.includes(readOnly) && !text.includes(`.${readOnly}`))
    return 'Assignment to constant variable.';
  if (message === 'value is not iterable' || message.includes("'Symbol.iterator'"))
    return wordNotIterable(message, position);
  if (name !== 'SyntaxError') return undefined;
  const declared = /.*\b(?:let|const|class|var) ([\w$]+)/.exec(text)?.[1];
  if (message.startsWith('invalid redefinition') && declared)
    return `Identifier '${declared}' has already been declared`;
  if (
    message === "unexpected 'await' keyword" ||
    (message === "expecting ';'" && /\bawait /.test(text))
  )
    return 'await is only valid in async functions and the top level bodies of modules';
  return undefined;
}

/** @param position the place of the error, if the program's own code has caused it. */
export function reword(error: Error, position: SourcePosition | undefined): void {
  if (!(
    error instanceof TypeError ||
    error instanceof SyntaxError ||
    error instanceof ReferenceError
  ))
    return;
  const { message } = error;
  if (position) moveToCulprit(error, position);
  const text = position && sourceLine(position);
  let better: string | undefined;
  if (position && text !== undefined && text.length <= maxLineLength) {
    // The program has written this message itself.
    if (text.includes(message)) return;
    better = wordFromSource(error, text, position);
  }
  const wording = wordings.find(([pattern]) => pattern.test(message));
  better ??= wording && message.replace(...wording);
  if (better !== undefined) error.message = better;
}
