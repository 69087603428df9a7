/** Finds syntax errors and unknown names in JavaScript. It is loaded with the first such file. */
import { type Identifier, type Options, parse, type Position, type Program } from 'acorn';
import { analyze, type Reference, type Scope } from 'eslint-scope';
import { isTypoOf } from '../../../../lib/suggestions.ts';
import { commonJsNames, foreignGlobals, nodeGlobals, scriptGlobals } from './globals.ts';
import type { JavaScriptCause, JavaScriptProblem } from './problem.ts';

type SourceType = 'commonjs' | 'module';

interface ParseError extends SyntaxError {
  readonly pos: number;
  readonly loc: Position;
}

/** A longer text is a bundle, which nobody edits. */
const maxLength = 200_000;
const maxProblems = 50;

export function findJavaScriptProblems(path: string, text: string): JavaScriptProblem[] {
  if (text.length > maxLength) return [];
  const errors: ParseError[] = [];
  for (const sourceType of sourceTypesOf(path)) {
    const options: Options = { ecmaVersion: 'latest', sourceType, locations: true, ranges: true };
    try {
      return unknownNames(parse(text, options), sourceType, text).slice(0, maxProblems);
    } catch (error) {
      // The browser's stack is too small for the text's nesting.
      if (!(error instanceof SyntaxError) || error.message.includes('stack space')) return [];
      errors.push(error as ParseError);
    }
  }
  // The kind of module that reads further is the one that was meant.
  const error = errors.reduce((a, b) => (b.pos > a.pos ? b : a));
  const rest = text.slice(error.pos);
  const isJsx = /^<[A-Za-z>]/.test(rest) && /<\/[\w.]*>|\/>/.test(rest);
  return isJsx ? [] : [syntaxProblem(error, text)];
}

/** Like Node.js, it reads a `.js` file as an ES module if that is no CommonJS. */
function sourceTypesOf(path: string): readonly SourceType[] {
  if (/\.mjs$/i.test(path)) return ['module'];
  return /\.cjs$/i.test(path) ? ['commonjs'] : ['commonjs', 'module'];
}

function syntaxProblem({ message, pos, loc }: ParseError, text: string): JavaScriptProblem {
  const rest = text.slice(pos);
  if (rest.trim() === '') {
    const lines = text.trimEnd().split('\n');
    return { line: lines.length, column: 1, cause: { key: 'unexpectedEnd' } };
  }
  const [token = ''] = /^(?:[\p{ID_Continue}$]+|=>|\S)/u.exec(rest.trimStart()) ?? [];
  // In CommonJS, `await` is a name, so the parser stops at the next word.
  const cause: JavaScriptCause = /\bawait $/.test(text.slice(Math.max(0, pos - 7), pos))
    ? { key: 'awaitOutsideAsync' }
    : causeOf(message.replace(/ \(\d+:\d+\)$/, ''), token);
  const length = cause.key === 'unclosed' ? undefined : token.length;
  return { line: loc.line, column: loc.column + 1, length, cause };
}

/** Sorts the parser's common messages. The others stay in English. */
function causeOf(message: string, token: string): JavaScriptCause {
  const declared = /^Identifier '(.*)' has already been declared/.exec(message)?.[1];
  if (declared !== undefined) return { key: 'declaredTwice', name: declared };
  if (/^Unterminated (string|template)/.test(message)) return { key: 'unclosed' };
  if (/'await' outside/.test(message)) return { key: 'awaitOutsideAsync' };
  if (message.startsWith('Unexpected character') && token > '~')
    return { key: 'character', found: token };
  if (/^Unexpected (token|character)/.test(message)) return { key: 'unexpected', token };
  return { key: 'syntax', message };
}

function unknownNames(program: Program, sourceType: SourceType, text: string): JavaScriptProblem[] {
  const { globalScope, scopes } = analyze(program, {
    ecmaVersion: 2026,
    sourceType,
    ignoreEval: true,
    fallback: 'iteration',
  });
  const free = globalScope.through;
  const uses = (names: readonly string[]): boolean =>
    free.some(({ identifier }) => names.includes(identifier.name));
  const isScript = sourceType === 'commonjs' && !uses(commonJsNames);
  const isForeign = uses(foreignGlobals) || (isScript && uses(scriptGlobals));
  // `eval` and `with` can declare any name.
  if (isForeign || uses(['eval']) || scopes.some(({ type }) => type === 'with')) return [];
  const known = new Set([
    ...nodeGlobals,
    ...(sourceType === 'commonjs' ? [...commonJsNames, 'arguments'] : []),
    ...implicitNames(free, scopes, text),
  ]);
  return free
    .filter(({ identifier }) => !known.has(identifier.name))
    .toSorted((a, b) => a.identifier.start - b.identifier.start)
    .map(({ identifier, from }) => nameProblem(identifier, from));
}

/** Returns the names that a program defines without a declaration in their scope, or tests for. */
function implicitNames(
  free: readonly Reference[],
  scopes: readonly Scope[],
  text: string,
): string[] {
  const assigned = free.filter((one) => one.isWriteOnly() && !one.from.isStrict);
  // Outside of strict mode, a function is also visible around its block.
  const hoisted = scopes
    .filter(({ type, isStrict }) => !isStrict && (type === 'block' || type === 'switch'))
    .flatMap(({ variables }) => variables)
    .filter(({ defs }) => defs.some(({ type }) => type === 'FunctionName'));
  const mentions = text.matchAll(/\b(?:global(?:This)?(?:\.|\[['"]|, *['"])|typeof[ (]+)([\w$]+)/g);
  return [
    ...assigned.map(({ identifier }) => identifier.name),
    ...hoisted.map(({ name }) => name),
    ...[...mentions].map(([, name = '']) => name),
  ];
}

function nameProblem({ name, loc }: Identifier, from: Scope): JavaScriptProblem {
  const visible: string[] = [];
  for (let scope: Scope | null = from; scope; scope = scope.upper)
    visible.push(...scope.variables.map((one) => one.name));
  const similar = [...visible, ...commonJsNames, ...nodeGlobals].find(
    (one) => name.length > 2 && (one.toLowerCase() === name.toLowerCase() || isTypoOf(name, one)),
  );
  const { line = 1, column = 0 } = loc?.start ?? {};
  const cause: JavaScriptCause = commonJsNames.includes(name)
    ? { key: 'onlyInCommonJs', name }
    : { key: 'unknownName', name, similar };
  return { line, column: column + 1, length: name.length, cause };
}
