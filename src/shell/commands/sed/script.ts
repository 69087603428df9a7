/** Parses sed scripts into commands and addresses. Follows GNU sed's manual. */
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { posixToRegExpSource } from '../../../lib/posix-regexp.ts';
import { expandCharacterEscapes, unescapeText } from './escapes.ts';

/** Selects the lines that a command applies to. */
export type Address =
  | { readonly type: 'line'; readonly number: number }
  | { readonly type: 'last' }
  | { readonly type: 'match'; readonly pattern: RegExp }
  | { readonly type: 'step'; readonly first: number; readonly step: number }
  | { readonly type: 'more'; readonly count: number };

export interface Command {
  readonly name: string;
  readonly from?: Address;
  readonly to?: Address;
  readonly isNot: boolean;
  /** Text, label, file or exit code. */
  readonly text: string;
  readonly pattern?: RegExp;
  /** `s`: flags. */
  readonly flags: string;
  /** For `{`: the index of its `}`. */
  end: number;
}

/** A syntax error in a sed script. */
export class SedScriptError extends Error {}

class Reader {
  private lastExpression = '';
  at = 0;
  readonly text: string;
  private readonly isExtended: boolean;

  constructor(text: string, isExtended: boolean) {
    this.text = text;
    this.isExtended = isExtended;
  }

  get next(): string {
    return this.text[this.at] ?? '';
  }

  fail(problem: string): SedScriptError {
    return new SedScriptError(`-e expression #1, char ${this.at}: ${problem}`);
  }

  skip(pattern: RegExp): string {
    const found = new RegExp(pattern.source, 'y');
    found.lastIndex = this.at;
    const text = found.exec(this.text)?.[0] ?? '';
    this.at += text.length;
    return text;
  }

  /** Reads up to an unescaped separator. An escaped separator is read as the character itself. */
  until(separator: string, problem: string): string {
    let text = '';
    let isInSet = false;
    for (; this.at < this.text.length; this.at++) {
      const c = this.next;
      if (c === separator && !isInSet) {
        this.at += 1;
        return text;
      }
      if (c === '\\' && !isInSet) {
        this.at += 1;
        text += this.next === separator && separator !== '&' ? separator : `\\${this.next}`;
        continue;
      }
      if (c === '[') isInSet ||= /^\[[^\]]*\]/.test(this.text.slice(this.at)) && separator !== '[';
      else if (c === ']') isInSet = false;
      text += c;
    }
    throw this.fail(problem);
  }

  /** Compiles an expression with sed's flags. An empty one reuses the last. Throws a SedScriptError. */
  expression(written: string, flags: string, isGlobal = false): RegExp {
    const source = written || this.lastExpression;
    this.lastExpression = source;
    try {
      const expanded = expandCharacterEscapes(source);
      // With the flag s, a dot also matches a carriage return and a newline.
      const mode = (/m/i.test(flags) ? 'm' : 's') + (/i/i.test(flags) ? 'i' : '');
      return linearRegExp(
        posixToRegExpSource(expanded, this.isExtended),
        isGlobal ? `g${mode}` : mode,
      );
    } catch (problem) {
      const isGroup = /group|parenthes/i.test((problem as Error).message);
      throw this.fail(isGroup ? 'Unmatched ( or \\(' : 'Invalid preceding regular expression');
    }
  }
}

function address(reader: Reader): Address | undefined {
  const number = reader.skip(/\d+/);
  if (number !== '') {
    const step = reader.skip(/~\d+/).slice(1);
    return step === ''
      ? { type: 'line', number: Number(number) }
      : { type: 'step', first: Number(number), step: Number(step) };
  }
  const more = reader.skip(/\+\d+/).slice(1);
  if (more !== '') return { type: 'more', count: Number(more) };
  if (reader.skip(/\$/) !== '') return { type: 'last' };
  const opener = reader.skip(/\/|\\./);
  if (opener === '') return undefined;
  const source = reader.until(opener.slice(-1), 'unterminated address regex');
  const flags = reader.skip(/[IM]*/);
  return { type: 'match', pattern: reader.expression(source, flags) };
}

function substitution(reader: Reader): Partial<Command> {
  const separator = reader.next;
  reader.at += 1;
  const source = reader.until(separator, "unterminated `s' command");
  // Brackets are ordinary characters in the replacement.
  let text = '';
  for (; reader.next !== separator; reader.at++) {
    if (reader.at >= reader.text.length) throw reader.fail("unterminated `s' command");
    if (reader.next !== '\\') text += reader.next;
    else {
      reader.at += 1;
      text += reader.next === separator ? separator : `\\${reader.next}`;
    }
  }
  reader.at += 1;
  const flags = reader.skip(/[gpiImMe\d]*/);
  if (reader.next === 'w') throw reader.fail("the flag `w' of `s' is not simulated in Kubarium");
  if (!/^[\s;}#]?$/.test(reader.next)) throw reader.fail("unknown option to `s'");
  const pattern = reader.expression(source, flags, true);
  return { text: expandCharacterEscapes(text, true), flags, pattern };
}

/** Parses `y/abc/xyz/`. The result's text is both lists concatenated. */
function translation(reader: Reader): Partial<Command> {
  const separator = reader.next;
  reader.at += 1;
  const [from, to] = [0, 1].map(() =>
    unescapeText(reader.until(separator, "unterminated `y' command")),
  ) as [string, string];
  if (from.length !== to.length) {
    throw reader.fail("strings for `y' command are different lengths");
  }
  return { text: from + to };
}

/**
 * Parses the text of `a`, `i` or `c`, on the same line or after `\`. A backslash continues a line.
 */
function lines(reader: Reader): Partial<Command> {
  if (reader.skip(/[ \t]*\\/) === '') reader.skip(/[ \t]*/);
  else reader.skip(/[ \t]*\n/);
  const text = reader.skip(/(?:\\[\s\S]|[^\n\\])*/);
  if (text === '') throw reader.fail("expected \\ after `a', `c' or `i'");
  return { text: unescapeText(text) };
}

const word = (reader: Reader): Partial<Command> => {
  reader.skip(/[ \t]*/);
  return { text: reader.skip(/[^\s;}]*/) };
};

const parts: Readonly<Record<string, (reader: Reader) => Partial<Command>>> = {
  s: substitution,
  y: translation,
  ...Object.fromEntries([...'aic'].map((name) => [name, lines])),
  ...Object.fromEntries([...':btTrwqQ'].map((name) => [name, word])),
  ...Object.fromEntries([...'{}=dDgGhHlnNpPxz'].map((name) => [name, () => ({})])),
};

/** Parses a script. Throws a SedScriptError. */
export function parseScript(text: string, isExtended: boolean): readonly Command[] {
  const reader = new Reader(text, isExtended);
  const commands: Command[] = [];
  const open: Command[] = [];
  for (;;) {
    reader.skip(/(?:[\s;]|#[^\n]*)*/);
    if (reader.at >= text.length) break;
    const from = address(reader);
    const to = from !== undefined && reader.skip(/\s*,\s*/) !== '' ? address(reader) : undefined;
    const isNot = reader.skip(/\s*!\s*/) !== '';
    reader.skip(/\s*/);
    const name = reader.next;
    reader.at += 1;
    const rest = parts[name];
    if (name === '') throw reader.fail('missing command');
    if ('eFRvW'.includes(name))
      throw reader.fail(`the command \`${name}' is not simulated in Kubarium`);
    if (rest === undefined) throw reader.fail(`unknown command: \`${name}'`);
    const command: Command = {
      name,
      isNot,
      text: '',
      flags: '',
      end: 0,
      ...(from === undefined ? {} : { from }),
      ...(to === undefined ? {} : { to }),
      ...rest(reader),
    };
    if (name === '{') open.push(command);
    if (name === '}') {
      const opener = open.pop();
      if (opener === undefined) throw reader.fail("unexpected `}'");
      opener.end = commands.length;
    }
    commands.push(command);
  }
  if (open.length > 0) throw new SedScriptError("-e expression #1, char 0: unmatched `{'");
  return commands;
}
