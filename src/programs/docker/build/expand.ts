/**
 * Expands the variables in a Dockerfile's words, and removes quotes. The rules are those of
 * moby/buildkit frontend/dockerfile/shell/lex.go.
 */
import { Nesting, checkTextLength } from '../../../kernel/limits.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { memoize } from '../../../lib/memoize.ts';
import { BuildError } from './build-error.ts';

export type Variables = ReadonlyMap<string, string>;

/**
 * How a text is read. `word` removes quotes and escapes. `display` keeps them, and the variables
 * that are not set. In a `heredoc`, quotes are ordinary characters.
 */
export type ExpansionMode = 'word' | 'display' | 'heredoc';

/** Returns the pattern of one token in each context, for an escape character. */
const grammarOf = memoize((escape: string) => {
  const mark = escapeSpecials(escape);
  const reference = String.raw`\$(?<name>\d+|\w+)|\$\{(?<braced>\d+|\w*)(?<modifier>##|%%|//|:?.?)`;
  const token = (...special: string[]) => new RegExp([...special, '[\\w ]+|.'].join('|'), 'sy');
  return {
    unquoted: token(`${mark}(?<escaped>.?)`, `(?<quote>['"])`, reference),
    heredoc: token(`${mark}(?<escaped>[$${mark}])`, reference),
    '"': token(`${mark}(?<escaped>["$${mark}])`, reference),
    "'": token(),
  };
}, 2);

const unclosedMessages = {
  "'": 'unexpected end of statement while looking for matching single-quote',
  '"': 'unexpected end of statement while looking for matching double-quote',
  '}': "syntax error: missing '}'",
  '/': "syntax error: missing '/'",
};

type Closer = keyof typeof unclosedMessages;

interface Variable {
  readonly name: string;
  readonly value: string;
  /** Why the variable counts as missing, if it does. It is `empty` only after a colon. */
  readonly lack: 'unset' | 'empty' | undefined;
}

interface Modifier {
  /** The character that ends each operand. */
  readonly closers: readonly Closer[];
  readonly apply: (variable: Variable, ...operands: string[]) => string;
}

const unary = (apply: Modifier['apply']): Modifier => ({ closers: ['}'], apply });

const fallback = unary(({ value, lack }, word) => (lack ? word : value));
const alternative = unary(({ lack }, word) => (lack ? '' : word));
const requirement = unary(({ name, value, lack }, word) =>
  lack ? fail(`${name}: ${word || `is not allowed to be ${lack}`}`) : value,
);

/** Returns a modifier that keeps the first group of a pattern, if the value matches. */
const trimming = (patternOf: (glob: string) => string): Modifier =>
  unary(({ value }, glob) => linearRegExp(patternOf(glob)).exec(value)?.[1] ?? value);

const replacing = (flags: string): Modifier => ({
  closers: ['/', '}'],
  apply({ value }, glob, word) {
    let length = value.length;
    return value.replace(linearRegExp(globSource(glob), flags), (match) => {
      length = checkTextLength(length - match.length + word.length);
      return word;
    });
  },
});

/** The modifiers, by the text that follows the name in `${…}`. */
const modifiers: Readonly<Record<string, Modifier>> = {
  '}': { closers: [], apply: ({ value }) => value },
  '-': fallback,
  ':-': fallback,
  '+': alternative,
  ':+': alternative,
  '?': requirement,
  ':?': requirement,
  '#': trimming((glob) => `^${globSource(glob, '.*?')}([^]*)`),
  '##': trimming((glob) => `^${globSource(glob)}([^]*)`),
  '%': trimming((glob) => `^([^]*)${globSource(glob)}$`),
  '%%': trimming((glob) => `^([^]*?)${globSource(glob)}$`),
  '/': replacing(''),
  '//': replacing('g'),
};

const escapeSpecials = (text: string): string => text.replace(/[\\^$.+()[\]{}|]/g, '\\$&');

const globSource = (glob: string, star = '.*'): string =>
  escapeSpecials(glob).replaceAll('?', '.').replaceAll(/\*+/g, star);

function fail(message: string): never {
  throw new BuildError(message);
}

export function expand(
  text: string,
  variables: Variables,
  escape = '\\',
  mode: ExpansionMode = 'word',
): string {
  const grammar = grammarOf(escape);
  const outsideQuotes = mode === 'heredoc' ? grammar.heredoc : grammar.unquoted;
  const isDisplay = mode === 'display';
  const nesting = new Nesting();
  let at = 0;

  /** Expands the tokens up to a closing character, which it skips, or up to the end. */
  function expandUntil(closer?: Closer): string {
    const pattern = closer === '"' || closer === "'" ? grammar[closer] : outsideQuotes;
    let result = '';
    while (text[at] !== closer) {
      pattern.lastIndex = at;
      const token = pattern.exec(text) ?? fail(unclosedMessages[closer as Closer]);
      at = pattern.lastIndex;
      result += expandToken(token);
      checkTextLength(result.length);
    }
    at += 1;
    return result;
  }

  function expandToken({ 0: source, index, groups = {} }: RegExpExecArray): string {
    const { escaped, quote, braced, name = braced, modifier } = groups;
    if (quote !== undefined) {
      const content = expandUntil(quote as Closer);
      return isDisplay ? quote + content + quote : content;
    }
    if (name === undefined) return isDisplay ? source : (escaped ?? source);
    const value =
      modifier === undefined ? variables.get(name) : nesting.within(() => modify(name, modifier));
    return isDisplay && !variables.has(name) ? text.slice(index, at) : (value ?? '');
  }

  function modify(name: string, modifier: string): string {
    if (modifier === '') fail(unclosedMessages['}']);
    if (name === '') fail('syntax error: bad substitution');
    const { closers, apply } =
      modifiers[modifier] ?? fail(`unsupported modifier (${modifier}) in substitution`);
    const value = variables.get(name);
    const isEmpty = value === '' && modifier.startsWith(':');
    const lack = value === undefined ? 'unset' : isEmpty ? 'empty' : undefined;
    return apply({ name, value: value ?? '', lack }, ...closers.map(expandUntil));
  }

  try {
    return expandUntil();
  } catch (error) {
    if (!(error instanceof BuildError)) throw error;
    return isDisplay ? text : fail(`failed to process ${goQuote(text)}: ${error.message}`);
  }
}
