/**
 * Expands the variables in a Dockerfile's words, and removes quotes. Follows BuildKit's
 * frontend/dockerfile/shell.
 */
import { checkTextLength, Nesting } from '../../../kernel/limits.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { BuildError } from './build-error.ts';

export type Variables = ReadonlyMap<string, string>;

/**
 * How a text is read. `word` removes quotes and escapes. `display` keeps them, and the variables
 * that are not set. In a `heredoc`, quotes are ordinary characters.
 */
export type ExpansionMode = 'word' | 'display' | 'heredoc';

export function expand(
  text: string,
  variables: Variables,
  escape = '\\',
  mode: ExpansionMode = 'word',
): string {
  try {
    return new Expansion(text, variables, escape, mode).until('');
  } catch (problem) {
    if (!(problem instanceof BuildError)) throw problem;
    if (mode === 'display') return text;
    throw new BuildError(`failed to process ${goQuote(text)}: ${problem.message}`);
  }
}

class Expansion {
  private readonly text: string;
  private readonly variables: Variables;
  private readonly escape: string;
  private readonly mode: ExpansionMode;
  private readonly nesting = new Nesting();
  private at = 0;

  constructor(text: string, variables: Variables, escape: string, mode: ExpansionMode) {
    this.text = text;
    this.variables = variables;
    this.escape = escape;
    this.mode = mode;
  }

  private peek(): string {
    return this.text.charAt(this.at);
  }

  private next(): string {
    return this.text.charAt(this.at++);
  }

  private kept(text: string): string {
    return this.mode === 'display' ? text : '';
  }

  /** Expands up to a character, or to the end if `stop` is empty. */
  until(stop: string): string {
    const hasQuotes = this.mode !== 'heredoc';
    let result = '';
    for (let char = this.next(); char !== stop; char = this.next()) {
      if (char === '') throw new BuildError(`syntax error: missing '${stop}'`);
      if (char === '$') result += this.variable();
      else if (char === "'" && hasQuotes) result += this.singleQuoted();
      else if (char === '"' && hasQuotes) result += this.doubleQuoted();
      else if (char === this.escape && (hasQuotes || ['$', char].includes(this.peek())))
        result += this.kept(char) + this.next();
      else result += char;
      checkTextLength(result.length);
    }
    return result;
  }

  private singleQuoted(): string {
    const end = this.text.indexOf("'", this.at);
    if (end < 0) throw unclosed('single-quote');
    const inner = this.text.slice(this.at, end);
    this.at = end + 1;
    return this.kept("'") + inner + this.kept("'");
  }

  private doubleQuoted(): string {
    let result = '';
    for (let char = this.next(); char !== '"'; char = this.next()) {
      if (char === '') throw unclosed('double-quote');
      if (char === '$') result += this.variable();
      else if (char === this.escape && ['"', '$', char].includes(this.peek()))
        result += this.kept(char) + this.next();
      else result += char;
      checkTextLength(result.length);
    }
    return this.kept('"') + result + this.kept('"');
  }

  private name(): string {
    const start = this.at;
    const allowed = /\d/.test(this.peek()) ? /\d/ : /\w/;
    while (allowed.test(this.peek())) this.at += 1;
    return this.text.slice(start, this.at);
  }

  private variable(): string {
    const start = this.at - 1;
    const isBraced = this.peek() === '{';
    if (isBraced) this.at += 1;
    const name = this.name();
    if (name === '' && !isBraced) return '$';
    if (name === '' && this.peek() !== '') throw new BuildError('syntax error: bad substitution');
    const value = this.variables.get(name);
    const result = isBraced ? this.nesting.within(() => this.modify(name, value)) : (value ?? '');
    return value === undefined && this.mode === 'display'
      ? this.text.slice(start, this.at)
      : result;
  }

  /** Applies what follows the name in `${NAME:-default}` and its like. */
  private modify(name: string, value: string | undefined): string {
    const first = this.next();
    if (first === '}') return value ?? '';
    if (first === '') throw new BuildError("syntax error: missing '}'");
    const isDoubled = '#%/'.includes(first) && this.peek() === first;
    const modifier = first === ':' || isDoubled ? first + this.next() : first;
    const isSet = first === ':' ? value !== undefined && value !== '' : value !== undefined;
    if (first === '/') {
      const pattern = linearRegExp(patternSource(this.until('/')), isDoubled ? 'g' : '');
      const replacement = this.until('}');
      return (value ?? '').replace(pattern, () => replacement);
    }
    if (!/^(:?[-+?]|##?|%%?)$/.test(modifier))
      throw new BuildError(`unsupported modifier (${modifier}) in substitution`);
    const word = this.until('}');
    if (first === '#' || first === '%') return trim(value ?? '', word, first === '#', isDoubled);
    if (modifier.endsWith('+')) return isSet ? word : '';
    if (isSet) return value ?? '';
    if (modifier.endsWith('-')) return word;
    const reason = `is not allowed to be ${value === undefined ? 'unset' : 'empty'}`;
    throw new BuildError(`${name}: ${word || reason}`);
  }
}

const unclosed = (quote: string): BuildError =>
  new BuildError(`unexpected end of statement while looking for matching ${quote}`);

const patternSource = (pattern: string, star = '.*'): string =>
  pattern
    .replaceAll(/[.+^${}()|[\]\\]/g, '\\$&')
    .replaceAll('?', '.')
    .replaceAll(/\*+/g, star);

/** Removes the shortest or longest match of a pattern from the start or the end. */
function trim(value: string, pattern: string, isPrefix: boolean, isLongest: boolean): string {
  const turn = (text: string): string => (isPrefix ? text : [...text].toReversed().join(''));
  const start = linearRegExp(`^${patternSource(turn(pattern), isLongest ? '.*' : '.*?')}`);
  return turn(turn(value).replace(start, ''));
}
