/**
 * Word expansion: tilde, parameters, command substitution, arithmetic, field splitting, pathnames
 * and quote removal. Follows POSIX.1-2017, 2.6, with bash's brace expansion.
 */
import { select } from '../../host/processes/program.ts';
import { chargeShellText } from '../limits/long-lines.ts';
import { countSize } from '../limits/step-limits.ts';
import { checkLimit, checkTextLength } from '../../kernel/limits.ts';
import type { Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { pushAll } from '../../kernel/lists.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { evaluateArithmetic } from './arithmetic.ts';
import { expandBraces, maxWords } from './braces.ts';
import { splitByIfs } from './fields.ts';
import { expandPathname } from './glob.ts';
import { patternToRegExp, quotePattern, unquotePattern } from './pattern.ts';
import { expandEscapes } from '../builtins/printf.ts';
import type { ShellState } from '../state.ts';
import type { Part, Script, Word } from '../syntax/syntax.ts';
import { ExpansionError, UnsetParameterError } from './expansion-error.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

export interface Expansion {
  readonly process: Process;
  readonly state: ShellState;
  /** `$(…)`: runs a script in a subshell and returns its output. */
  readonly substitute: (script: Script) => Coroutine<string>;
  /** `<(…)`: runs a script in a subshell and returns the path of a file with its output. */
  readonly fileOf: (script: Script) => Coroutine<string>;
  /** `>(…)`: starts a script in a subshell and returns a path that writes to its input. */
  readonly pipeTo: (script: Script) => string;
}

/** A field being built. Pattern characters in its quoted parts are escaped with backslashes. */
interface Field {
  text: string;
  /** Whether to keep the field even if it is empty, because it was quoted. */
  isKept: boolean;
}

/** The maximum length of a variable's value. */
const maxValueLength = 2 ** 24;
const maxFields = 1_000_000;

/** Expands words into a command's arguments. */
export function* expandWords(words: readonly Word[], expansion: Expansion): Coroutine<string[]> {
  const result: string[] = [];
  for (const word of words) {
    const all = expandBraces(word);
    if (all === undefined) {
      showNote(expansion.process, 'shellLimit');
      throw new ExpansionError(
        `brace expansion: failed to allocate memory for more than ${maxWords} elements`,
      );
    }
    for (const braced of all) {
      const fields = yield* splitFields(braced, expansion);
      for (const { text } of fields) {
        const paths = expandPathname(text, expansion.process, expansion.state.options);
        if (paths === undefined) throw new ExpansionError(`no match: ${text}`);
        pushAll(result, paths);
        checkLimit(result.length, maxFields, 'words in one command');
      }
    }
  }
  countSize(expansion.process, 0, result.length);
  return result;
}

/** Expands a word without field splitting or globbing, for assignments, redirections and `case`. */
export function* expandText(word: Word, expansion: Expansion): Coroutine<string> {
  // A backslash that comes from an expansion is an ordinary character.
  const literal = word.map((part) => (part.type === 'text' ? part : { ...part, isQuoted: true }));
  return unquotePattern(yield* expandPattern(literal, expansion));
}

/** Expands a word into a pattern, in which quoted characters are escaped. */
export function* expandPattern(word: Word, expansion: Expansion): Coroutine<string> {
  let text = '';
  for (const [index, part] of word.entries()) {
    const value = yield* expandPart(part, expansion);
    const plain = value.join(' ');
    const length = text.length + plain.length;
    countSize(expansion.process, plain.length);
    if (!chargeShellText(expansion.process, expansion.state, length)) yield* select([]);
    checkLimit(length, maxValueLength, 'characters in one variable');
    if (part.type === 'text') {
      text += part.isQuoted
        ? quotePattern(plain)
        : index === 0
          ? expandTilde(plain, expansion)
          : plain;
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
    const values = yield* expandPart(part, expansion);
    const length = values.reduce((sum, value) => sum + value.length, 0);
    checkTextLength(field.text.length + length);
    countSize(expansion.process, length);
    if (part.isQuoted) {
      // "$@" expands to one field each. The first and the last join the adjacent text.
      values.forEach((value, i) => {
        if (i > 0) close();
        field.text += quotePattern(value);
        field.isKept = true;
      });
    } else if (part.type === 'text' && word.includes(part)) {
      field.text += index === 0 ? expandTilde(part.text, expansion) : part.text;
    } else {
      const text = values.join(' ');
      const pieces = splitByIfs(text, expansion.state.variables.get('IFS'));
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

/** Whether a part is like `${name:+--flag "$name"}`: it is split, but its quoted parts are not. */
const hasQuotedChoice = (part: Part): part is Part & { type: 'parameter' } =>
  part.type === 'parameter' &&
  !part.isQuoted &&
  /^:?[-+]$/.test(part.operator ?? '') &&
  part.argument?.some(({ isQuoted }) => isQuoted) === true;

/** Replaces each such parameter with its argument, where the argument applies. */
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
    const isSet = (yield* expandParameter(question, expansion))[0] !== '';
    pushAll(parts, isSet === operator.endsWith('+') ? argument : [part]);
  }
  return parts;
}

function* expandPart(part: Part, expansion: Expansion): Coroutine<readonly string[]> {
  switch (part.type) {
    case 'text':
      return [part.text];
    case 'substitution':
      if (part.isWritten === true) return [expansion.pipeTo(part.script)];
      if (part.isFile === true) return [yield* expansion.fileOf(part.script)];
      return [(yield* expansion.substitute(part.script)).replace(/\n+$/, '')];
    case 'arithmetic': {
      const text = yield* expandText(part.text, expansion);
      return [String(expandArithmetic(text, expansion))];
    }
    case 'parameter':
      return yield* expandParameter(part, expansion);
  }
}

/** Evaluates arithmetic with the shell's variables. Throws an ExpansionError. */
export function expandArithmetic(text: string, { state, process }: Expansion): bigint {
  // Associative array keys are strings, so replace each with a number that refers to it.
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
    throw new ExpansionError((problem as Error).message);
  }
}

const numberOf = (text: string, expansion: Expansion): number =>
  Number(expandArithmetic(text, expansion));

/** Evaluates a subscript: as text for an associative array, otherwise as arithmetic. */
export function* expandSubscript(
  name: string,
  index: Word,
  expansion: Expansion,
): Coroutine<string> {
  const text = yield* expandText(index, expansion);
  return expansion.state.arrays.isAssociative(name) || /^[@*]$/.test(text)
    ? text
    : String(expandArithmetic(text, expansion));
}

function* expandParameter(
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
  const name = state.resolveNameref(part.name);
  const index =
    part.index === undefined ? undefined : yield* expandSubscript(name, part.index, expansion);
  const isAll = name === '@' || index === '@' || index === '*';
  if (isAll && operator !== '!') {
    const list = name === '@' ? state.parameters.slice(1) : state.elements(name);
    if (operator === 'length') return [String(list.length)];
    const shown = yield* applyToElements(list, part, expansion);
    if (shown !== undefined)
      return part.isQuoted && index !== '*' ? shown : [state.joinWithIfs(shown)];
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
        ? joinElements(state.elements(name))
        : (state.element(name, index) ?? (index === '0' ? state.get(name, process) : undefined));
  if (value === undefined && state.options.has('nounset') && !/^:?[-+=?]$/.test(operator ?? ''))
    throw new UnsetParameterError(`${name}: unbound variable`);
  if (operator === 'length') return [String([...(value ?? '')].length)];
  if (operator === undefined) return [value ?? ''];
  if (operator === ':')
    return [substring(value ?? '', yield* expandText(part.argument ?? [], expansion), expansion)];
  if (/^[\^,@]/.test(operator)) return [transform(value ?? '', operator)];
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
      throw new UnsetParameterError(`${name}: ${message || 'parameter null or not set'}`);
    }
    default:
      return [
        applyPattern(value ?? '', operator, yield* expandPattern(argument, expansion), state),
      ];
  }
}

/** An array without elements is unset. */
const joinElements = (elements: readonly string[]): string | undefined =>
  elements.length === 0 ? undefined : elements.join(' ');

/**
 * Applies an operator to all elements. Returns undefined if it applies to the joined value instead.
 */
function* applyToElements(
  list: readonly string[],
  { name, operator, argument = [] }: Part & { type: 'parameter' },
  expansion: Expansion,
): Coroutine<readonly string[] | undefined> {
  if (operator === undefined) return list;
  if (operator === ':') {
    const [from = '', length] = (yield* expandText(argument, expansion)).split(':');
    // Offset 0 of `$@` is the shell's name.
    const all = name === '@' ? [expansion.state.parameters[0] ?? '', ...list] : list;
    const first = numberOf(from, expansion);
    const start = first < 0 ? all.length + first : first;
    const count = length === undefined ? all.length : numberOf(length, expansion);
    return all.slice(start, start + count);
  }
  if (/^[\^,@]/.test(operator)) return list.map((value) => transform(value, operator));
  if (!/^[#%/]/.test(operator)) return undefined;
  const pattern = yield* expandPattern(argument, expansion);
  return list.map((value) => applyPattern(value, operator, pattern, expansion.state));
}

/** Substring expansion, `${name:offset:length}`. Negative numbers count from the end. */
function substring(value: string, range: string, expansion: Expansion): string {
  const [offset = '', length] = range.split(':');
  const count = (text: string) => numberOf(text.trim() === '' ? '0' : text, expansion);
  const from = count(offset) < 0 ? Math.max(0, value.length + count(offset)) : count(offset);
  if (length === undefined) return value.slice(from);
  return count(length) < 0
    ? value.slice(from, count(length))
    : value.slice(from, from + count(length));
}

/** Quotes a text so that the shell reads it as one literal word. */
export const singleQuoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Case modification (`${name^^}`, `${name,}`) and transformations (`${name@Q}`). */
function transform(value: string, operator: string): string {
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
      return expandEscapes(value);
  }
  const change = (text: string) =>
    operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase();
  return operator.length === 2 ? change(value) : change(value.slice(0, 1)) + value.slice(1);
}

function applyPattern(
  value: string,
  operator: string,
  pattern: string,
  { options }: ShellState,
): string {
  const patternOptions = { hasLists: options.has('extglob') };
  if (operator.startsWith('/')) {
    const [, from = '', to = ''] = /^((?:\\[\s\S]|[^\\/])*)\/?([\s\S]*)$/.exec(pattern) ?? [];
    if (from === '' && !/[#%]/.test(operator)) return value;
    const source = patternToRegExp(from, patternOptions).source.slice(1, -1);
    const [start, end] = [operator === '/#' ? '^' : '', operator === '/%' ? '$' : ''];
    const flags = operator === '//' ? 'g' : '';
    // The replacement is literal: `$&` is not special.
    const replacement = unquotePattern(to);
    let added = 0;
    return value.replace(linearRegExp(`${start}(?:${source})${end}`, flags), () => {
      added = checkTextLength(added + replacement.length);
      return replacement;
    });
  }
  const whole = patternToRegExp(pattern, patternOptions).source.slice(1, -1);
  const short = whole.replaceAll('[\\s\\S]*', '[\\s\\S]*?');
  if (operator.startsWith('#'))
    return value.replace(linearRegExp(`^(?:${operator === '##' ? whole : short})`), '');
  // A greedy prefix leaves the shortest suffix, and a lazy prefix the longest.
  const before = operator === '%%' ? '[\\s\\S]*?' : '[\\s\\S]*';
  return linearRegExp(`^(${before})(?:${whole})$`).exec(value)?.[1] ?? value;
}

/** Expands the value of an assignment, in which a tilde may also follow a colon: `PATH=$PATH:~/bin`. */
export function expandAssigned(word: Word, expansion: Expansion): Coroutine<string> {
  const parts = word.map((part) =>
    part.type === 'text' && !part.isQuoted && part.text.includes(':~')
      ? {
          ...part,
          text: part.text.replace(
            /:(~[^:]*)/g,
            (_, path: string) => `:${expandTilde(path, expansion)}`,
          ),
        }
      : part,
  );
  return expandText(parts, expansion);
}

function expandTilde(text: string, { state, process }: Expansion): string {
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
