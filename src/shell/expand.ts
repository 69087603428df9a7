/**
 * Word expansion: tilde, parameters, command substitution, arithmetic, field splitting, paths,
 * quote removal. Follows POSIX.1-2017, 2.6; braces as bash does them.
 */
import type { Process } from '../host/index.ts';
import type { Coroutine } from '../kernel/index.ts';
import { pushAll } from '../kernel/lists.ts';
import { linearRegExp } from '../kernel/regexp/linear.ts';
import { evaluateArithmetic } from './arithmetic.ts';
import { expandBraces, maxWords } from './braces.ts';
import { piecesOf } from './fields.ts';
import { matchPaths } from './paths.ts';
import { patternToRegExp, quotePattern, unquotePattern } from './pattern.ts';
import { unescaped } from './printf.ts';
import type { ShellState } from './state.ts';
import type { Part, Script, Word } from './syntax.ts';
import { ExpansionProblem, MissingParameter } from './expansion-problem.ts';

export interface Expansion {
  readonly process: Process;
  readonly state: ShellState;
  /** Runs a script in a subshell; gives what it printed. */
  readonly substitute: (script: Script) => Coroutine<string>;
  /** Runs a script in a subshell; gives the path of a file with what it printed. */
  readonly fileOf: (script: Script) => Coroutine<string>;
  /** Starts a script in a subshell; gives a path at which its input is written. */
  readonly pipeTo: (script: Script) => string;
}

/** A field while it is made: its quoted parts carry backslashes before pattern characters. */
interface Field {
  text: string;
  /** Quotes make even an empty field count. */
  isKept: boolean;
}

/** More has no room in a variable. */
const longest = 2 ** 24;

/** Words to arguments. */
export function* expandWords(words: readonly Word[], expansion: Expansion): Coroutine<string[]> {
  const result: string[] = [];
  for (const word of words) {
    const all = expandBraces(word);
    if (all === undefined) {
      throw new ExpansionProblem(
        `brace expansion: failed to allocate memory for more than ${maxWords} elements`,
      );
    }
    for (const braced of all) {
      const fields = yield* splitFields(braced, expansion);
      for (const { text } of fields) {
        const paths = matchPaths(text, expansion.process, expansion.state.options);
        if (paths === undefined) throw new ExpansionProblem(`no match: ${text}`);
        pushAll(result, paths);
      }
    }
  }
  return result;
}

/** One word to one string: no splitting, no paths. For assignments, redirections and `case`. */
export function* expandText(word: Word, expansion: Expansion): Coroutine<string> {
  // A backslash that an expansion brings is a letter like any other.
  const literal = word.map((part) => (part.type === 'text' ? part : { ...part, isQuoted: true }));
  return unquotePattern(yield* expandPattern(literal, expansion));
}

/** One word to a pattern: quoted characters are escaped. */
export function* expandPattern(word: Word, expansion: Expansion): Coroutine<string> {
  let text = '';
  for (const [index, part] of word.entries()) {
    const value = yield* valueOf(part, expansion);
    const plain = value.join(' ');
    const length = text.length + plain.length;
    if (length > longest) throw new ExpansionProblem(`xrealloc: cannot allocate ${length} bytes`);
    if (part.type === 'text') {
      text += part.isQuoted ? quotePattern(plain) : index === 0 ? tilde(plain, expansion) : plain;
    } else {
      text += part.isQuoted ? quotePattern(plain) : plain;
    }
  }
  return text;
}

function* splitFields(word: Word, expansion: Expansion): Coroutine<Field[]> {
  const fields: Field[] = [];
  let field: Field = { text: '', isKept: false };
  const close = () => {
    if (field.text !== '' || field.isKept) fields.push(field);
    field = { text: '', isKept: false };
  };
  const parts = word.some(hasQuotedChoice) ? yield* withChoices(word, expansion) : word;
  for (const [index, part] of parts.entries()) {
    const values = yield* valueOf(part, expansion);
    if (part.isQuoted) {
      // "$@" makes a field of each; the first joins what stands before it, the last what follows.
      values.forEach((value, i) => {
        if (i > 0) close();
        field.text += quotePattern(value);
        field.isKept = true;
      });
    } else if (part.type === 'text' && word.includes(part)) {
      field.text += index === 0 ? tilde(part.text, expansion) : part.text;
    } else {
      const text = values.join(' ');
      const pieces = piecesOf(text, expansion.state.variables.get('IFS'));
      pieces.forEach((piece, i) => {
        if (i > 0) close();
        field.text += piece.text.replaceAll('\\', '\\\\');
        field.isKept ||= piece.isKept;
      });
    }
  }
  close();
  return fields;
}

/** `${name:+--flag "$name"}`: what is quoted in there stays one field, though the whole is split. */
const hasQuotedChoice = (part: Part): part is Part & { type: 'parameter' } =>
  part.type === 'parameter' &&
  !part.isQuoted &&
  /^:?[-+]$/.test(part.operator ?? '') &&
  part.argument?.some(({ isQuoted }) => isQuoted) === true;

/** A word in which each such argument stands in its parameter's place, if it is what is meant. */
function* withChoices(word: Word, expansion: Expansion): Coroutine<Word> {
  const parts: Part[] = [];
  for (const part of word) {
    if (!hasQuotedChoice(part)) {
      parts.push(part);
      continue;
    }
    const { operator = '', argument = [] } = part;
    const mark: Part = { type: 'text', text: 'set', isQuoted: true };
    const question = { ...part, operator: operator.replace('-', '+'), argument: [mark] };
    const isSet = (yield* parameter(question, expansion))[0] !== '';
    pushAll(parts, isSet === operator.endsWith('+') ? argument : [part]);
  }
  return parts;
}

function* valueOf(part: Part, expansion: Expansion): Coroutine<readonly string[]> {
  switch (part.type) {
    case 'text':
      return [part.text];
    case 'substitution':
      if (part.isWritten === true) return [expansion.pipeTo(part.script)];
      if (part.isFile === true) return [yield* expansion.fileOf(part.script)];
      return [(yield* expansion.substitute(part.script)).replace(/\n+$/, '')];
    case 'arithmetic': {
      const text = yield* expandText(part.text, expansion);
      return [String(calculate(text, expansion))];
    }
    case 'parameter':
      return yield* parameter(part, expansion);
  }
}

/** What arithmetic comes to; its mistakes end the command. */
export function calculate(text: string, { state, process }: Expansion): bigint {
  // The keys of an associative array are texts: each gets a number to stand for it.
  const keys: string[] = [];
  const numbered = text.replaceAll(/\b(\w+)\[([^\]]*)\]/g, (all, name: string, key: string) =>
    state.arrays.isAssociative(name)
      ? `${name}[${keys.push(key.replace(/^(["'])(.*)\1$/s, '$2')) - 1}]`
      : all,
  );
  const keyOf = (name: string, index: bigint): string =>
    state.arrays.isAssociative(name)
      ? (keys[Number(index)] ?? '')
      : state.keyOf(name, String(index));
  try {
    return evaluateArithmetic(numbered, {
      get: (name, index) =>
        index === undefined ? state.get(name, process) : state.element(name, keyOf(name, index)),
      set: (name, value, index) =>
        state.set(name, value, index === undefined ? undefined : keyOf(name, index)),
    });
  } catch (problem) {
    throw new ExpansionProblem((problem as Error).message);
  }
}

const numberOf = (text: string, expansion: Expansion): number => Number(calculate(text, expansion));

/** The key that a subscript names: a name as it stands, or a number. */
export function* subscript(name: string, index: Word, expansion: Expansion): Coroutine<string> {
  const text = yield* expandText(index, expansion);
  return expansion.state.arrays.isAssociative(name) || /^[@*]$/.test(text)
    ? text
    : String(calculate(text, expansion));
}

function* parameter(
  part: Part & { type: 'parameter' },
  expansion: Expansion,
): Coroutine<readonly string[]> {
  const { state, process } = expansion;
  const { operator } = part;
  if (operator === '!*') {
    return [
      [...state.variables.keys()]
        .filter((one) => one.startsWith(part.name))
        .sort()
        .join(' '),
    ];
  }
  const name = state.meant(part.name);
  const index =
    part.index === undefined ? undefined : yield* subscript(name, part.index, expansion);
  const isAll = name === '@' || index === '@' || index === '*';
  if (isAll && operator !== '!') {
    const list = name === '@' ? state.parameters.slice(1) : state.elements(name);
    if (operator === 'length') return [String(list.length)];
    const shown = yield* ofEach(list, part, expansion);
    if (shown !== undefined) return part.isQuoted && index !== '*' ? shown : [state.joined(shown)];
  }
  if (operator === '!') {
    if (isAll)
      return part.isQuoted && index === '@' ? state.keys(name) : [state.keys(name).join(' ')];
    return [state.get(state.get(name, process) ?? '', process) ?? ''];
  }
  const value =
    index === undefined
      ? state.get(name, process)
      : isAll
        ? wholeOf(state.elements(name))
        : (state.element(name, index) ?? (index === '0' ? state.get(name, process) : undefined));
  if (value === undefined && state.options.has('nounset') && !/^:?[-+=?]$/.test(operator ?? ''))
    throw new MissingParameter(`${name}: unbound variable`);
  if (operator === 'length') return [String([...(value ?? '')].length)];
  if (operator === undefined) return [value ?? ''];
  if (operator === ':')
    return [portion(value ?? '', yield* expandText(part.argument ?? [], expansion), expansion)];
  if (/^[\^,@]/.test(operator)) return [cased(value ?? '', operator)];
  const isMissing = operator.startsWith(':') ? !value : value === undefined;
  const argument = part.argument ?? [];
  switch (operator.replace(':', '')) {
    case '-':
      return [isMissing ? yield* expandText(argument, expansion) : (value ?? '')];
    case '+':
      return [isMissing ? '' : yield* expandText(argument, expansion)];
    case '=':
      if (isMissing) state.set(name, yield* expandText(argument, expansion));
      return [state.get(name, process) ?? ''];
    case '?': {
      if (!isMissing) return [value ?? ''];
      const message = yield* expandText(argument, expansion);
      throw new MissingParameter(`${name}: ${message || 'parameter null or not set'}`);
    }
    default:
      return [trimmed(value ?? '', operator, yield* expandPattern(argument, expansion), state)];
  }
}

/** An array without elements is unset. */
const wholeOf = (elements: readonly string[]): string | undefined =>
  elements.length === 0 ? undefined : elements.join(' ');

/** What an operator makes of all elements: a part of the list, or each changed; undefined: of the whole. */
function* ofEach(
  list: readonly string[],
  { name, operator, argument = [] }: Part & { type: 'parameter' },
  expansion: Expansion,
): Coroutine<readonly string[] | undefined> {
  if (operator === undefined) return list;
  if (operator === ':') {
    const [from = '', length] = (yield* expandText(argument, expansion)).split(':');
    // The first of the parameters is the shell's own name.
    const all = name === '@' ? [expansion.state.parameters[0] ?? '', ...list] : list;
    const first = numberOf(from, expansion);
    const start = first < 0 ? all.length + first : first;
    const count = length === undefined ? all.length : numberOf(length, expansion);
    return all.slice(start, start + count);
  }
  if (/^[\^,@]/.test(operator)) return list.map((value) => cased(value, operator));
  if (!/^[#%/]/.test(operator)) return undefined;
  const pattern = yield* expandPattern(argument, expansion);
  return list.map((value) => trimmed(value, operator, pattern, expansion.state));
}

/** `${name:offset:length}`; what is negative counts from the end. */
function portion(value: string, range: string, expansion: Expansion): string {
  const [offset = '', length] = range.split(':');
  const count = (text: string) => numberOf(text.trim() === '' ? '0' : text, expansion);
  const from = count(offset) < 0 ? Math.max(0, value.length + count(offset)) : count(offset);
  if (length === undefined) return value.slice(from);
  return count(length) < 0
    ? value.slice(from, count(length))
    : value.slice(from, from + count(length));
}

/** A text as a word that the shell reads as that text. */
export const singleQuoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** `${name^^}`, `${name,}`: all letters, or the first, in the other case. */
function cased(value: string, operator: string): string {
  switch (operator) {
    case '@Q':
      return singleQuoted(value);
    case '@U':
      return value.toUpperCase();
    case '@L':
      return value.toLowerCase();
    case '@u':
      return value.slice(0, 1).toUpperCase() + value.slice(1);
    case '@E':
      return unescaped(value);
  }
  const change = (text: string) =>
    operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase();
  return operator.length === 2 ? change(value) : change(value.slice(0, 1)) + value.slice(1);
}

function trimmed(
  value: string,
  operator: string,
  pattern: string,
  { options }: ShellState,
): string {
  const reading = { hasLists: options.has('extglob') };
  if (operator.startsWith('/')) {
    const [, from = '', to = ''] = /^((?:\\[\s\S]|[^\\/])*)\/?([\s\S]*)$/.exec(pattern) ?? [];
    if (from === '' && !/[#%]/.test(operator)) return value;
    const source = patternToRegExp(from, reading).source.slice(1, -1);
    const [start, end] = [operator === '/#' ? '^' : '', operator === '/%' ? '$' : ''];
    const flags = operator === '//' ? 'g' : '';
    // The text is no template: `$&` in it means nothing.
    return value.replace(linearRegExp(`${start}(?:${source})${end}`, flags), () =>
      unquotePattern(to),
    );
  }
  const whole = patternToRegExp(pattern, reading).source.slice(1, -1);
  const short = whole.replaceAll('[\\s\\S]*', '[\\s\\S]*?');
  if (operator.startsWith('#'))
    return value.replace(linearRegExp(`^(?:${operator === '##' ? whole : short})`), '');
  // The more is left before it, the shorter it is.
  const before = operator === '%%' ? '[\\s\\S]*?' : '[\\s\\S]*';
  return linearRegExp(`^(${before})(?:${whole})$`).exec(value)?.[1] ?? value;
}

function tilde(text: string, { state, process }: Expansion): string {
  const [all = '', user] = /^~([\w.-]*|\+)(?=\/|$)/.exec(text) ?? [];
  if (user === undefined) return text;
  const variable = { '': 'HOME', '+': 'PWD', '-': 'OLDPWD' }[user];
  const home =
    typeof variable === 'string'
      ? (state.get(variable, process) ?? (user === '' ? '/root' : undefined))
      : (process.files.read('/etc/passwd') ?? '')
          .split('\n')
          .find((line) => line.startsWith(`${user}:`))
          ?.split(':')[5];
  return home === undefined ? text : home + text.slice(all.length);
}
