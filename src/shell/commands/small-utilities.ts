/**
 * Small utilities: expr, readlink, realpath, mktemp, tac, nl, column, envsubst, nohup and install.
 */
import { Nesting } from '../../kernel/limits.ts';
import { type Process, type Program, normalizePath, parentOf } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import {
  command,
  failWith,
  forEachLine,
  splitLines,
  readInput,
  readOperand,
  type ParsedArgs,
  notSimulatedError,
} from '../command.ts';
import { argvFor, findCommand } from '../processes/find-program.ts';
import { ShellState } from '../state.ts';
import { errnoMessage, fileSink, inboxOf } from '../streams/streams.ts';
import { accountId } from './accounts.ts';
import { applyMode } from './permissions.ts';
import { baseName, cannotMessage, forEachPath, joinPath } from './file-helpers.ts';
import { quoteForError } from './gnu.ts';
import { UsageError } from '../numbers.ts';

/** Evaluates the arguments of POSIX expr. */
class Expression {
  private at = 0;
  private readonly nesting = new Nesting();
  private readonly words: readonly string[];

  constructor(words: readonly string[]) {
    this.words = words;
  }

  /** Evaluates the whole expression. Throws a SyntaxError. */
  value(): string {
    const result = this.level(0);
    const rest = this.words[this.at];
    if (rest !== undefined) throw new SyntaxError(`syntax error: unexpected argument ‘${rest}’`);
    return result;
  }

  private level(depth: number): string {
    const operators = levels[depth];
    if (operators === undefined) return this.primary();
    let left = this.level(depth + 1);
    for (;;) {
      const operator = this.words[this.at] ?? '';
      const apply = operators[operator];
      if (apply === undefined) return left;
      this.at += 1;
      left = apply(left, this.level(depth + 1));
    }
  }

  private primary(): string {
    const word = this.words[this.at];
    if (word === undefined) {
      const before = this.words[this.at - 1] ?? '';
      throw new SyntaxError(
        before === '' ? 'missing operand' : `syntax error: missing argument after ‘${before}’`,
      );
    }
    this.at += 1;
    const operand = (): string => this.nesting.within(() => this.primary());
    if (word === 'length') return String(operand().length);
    if (word === 'match') return matched(operand(), operand());
    if (word === 'index') {
      const [text, wanted] = [operand(), operand()];
      return String([...text].findIndex((letter) => wanted.includes(letter)) + 1);
    }
    if (word === 'substr') {
      const [text, from, length] = [operand(), Number(operand()), Number(operand())];
      return from > 0 && length > 0 ? text.slice(from - 1, from - 1 + length) : '';
    }
    if (word !== '(') return word;
    const inside = this.nesting.within(() => this.level(0));
    if (this.words[this.at] !== ')') throw new SyntaxError('syntax error: expecting ‘)’');
    this.at += 1;
    return inside;
  }
}

const isNullOrZero = (text: string) => text === '' || text === '0';
const fromBoolean = (is: boolean) => (is ? '1' : '0');

function parseInteger(text: string): number {
  if (!/^-?\d+$/.test(text)) throw new SyntaxError('non-integer argument');
  return Number(text);
}

const compared = (a: string, b: string): number => {
  if (/^-?\d+$/.test(a) && /^-?\d+$/.test(b)) return Number(a) - Number(b);
  return a < b ? -1 : a > b ? 1 : 0;
};

function divided(a: string, b: string): number {
  if (parseInteger(b) === 0) throw new SyntaxError('division by zero');
  return parseInteger(a) / parseInteger(b);
}

function matched(text: string, pattern: string): string {
  const source = pattern
    .replaceAll('\\(', '\0')
    .replaceAll('\\)', '\x01')
    .replaceAll(/[()+?|{}]/g, '\\$&')
    .replaceAll('\0', '(')
    .replaceAll('\x01', ')');
  const found = linearRegExp(`^(?:${source})`).exec(text);
  if (source.includes('(') && /\\\(/.test(pattern)) return found?.[1] ?? '';
  return String(found?.[0].length ?? 0);
}

type Operators = Readonly<Record<string, (a: string, b: string) => string>>;
const levels: readonly Operators[] = [
  { '|': (a, b) => (isNullOrZero(a) ? (isNullOrZero(b) ? '0' : b) : a) },
  { '&': (a, b) => (isNullOrZero(a) || isNullOrZero(b) ? '0' : a) },
  {
    '=': (a, b) => fromBoolean(compared(a, b) === 0),
    '!=': (a, b) => fromBoolean(compared(a, b) !== 0),
    '<': (a, b) => fromBoolean(compared(a, b) < 0),
    '<=': (a, b) => fromBoolean(compared(a, b) <= 0),
    '>': (a, b) => fromBoolean(compared(a, b) > 0),
    '>=': (a, b) => fromBoolean(compared(a, b) >= 0),
  },
  {
    '+': (a, b) => String(parseInteger(a) + parseInteger(b)),
    '-': (a, b) => String(parseInteger(a) - parseInteger(b)),
  },
  {
    '*': (a, b) => String(parseInteger(a) * parseInteger(b)),
    '/': (a, b) => String(Math.trunc(divided(a, b))),
    '%': (a, b) => String(divided(a, b) && parseInteger(a) % parseInteger(b)),
  },
  { ':': matched },
];

const expr: Program = {
  name: 'expr',
  *main(process) {
    try {
      const value = new Expression(process.args.slice(1)).value();
      process.print(`${value}\n`);
      return isNullOrZero(value) ? 1 : 0;
    } catch (problem) {
      if (!(problem instanceof SyntaxError)) throw problem;
      return failWith(process, problem.message, 2);
    }
  },
};

/** Resolves a path's symbolic links. Its directory must exist: with `-e` also the path, with `-m` neither. */
function resolvePath(process: Process, path: string, has: ParsedArgs['has']): string | undefined {
  let at = normalizePath(path, process.cwd);
  for (let hops = 0; hops < 40; hops += 1) {
    const entry = process.files.entry(at);
    if (entry?.type !== 'link') break;
    at = normalizePath(entry.target, parentOf(at));
  }
  return has('m') || process.files.stat(has('e') ? at : parentOf(at)) ? at : undefined;
}

const realpath = command(
  'realpath',
  { simulated: 'e,canonicalize-existing m,canonicalize-missing q,quiet', noEffect: 'P,physical' },
  function* (process, { operands, has }) {
    let status = 0;
    for (const path of operands) {
      const found = resolvePath(process, path, has);
      if (found !== undefined) process.print(`${found}\n`);
      else status = has('q') ? 1 : failWith(process, `${path}: ${errnoMessage('ENOENT')}`);
    }
    return status;
  },
);

const readlink = command(
  'readlink',
  {
    simulated: 'e,canonicalize-existing f,canonicalize m,canonicalize-missing n,no-newline',
    noEffect: 'q,quiet s,silent',
    noted: 'v,verbose',
  },
  function* (process, { operands, has }) {
    let status = 0;
    for (const path of operands) {
      const entry = process.files.entry(normalizePath(path, process.cwd));
      const link = entry?.type === 'link' ? entry.target : undefined;
      const found = has('f') || has('e') || has('m') ? resolvePath(process, path, has) : link;
      if (found === undefined) status = 1;
      else process.print(has('n') ? found : `${found}\n`);
    }
    return status;
  },
);

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

const mktempOptions = {
  simulated: 'd,directory p= suffix= t tmpdir=? u,dry-run',
  noted: 'q,quiet',
};

const mktemp = command('mktemp', mktempOptions, function* (process, { operands, has, value }) {
  const [given] = operands;
  const folder =
    (value('p') ?? value('tmpdir')) ||
    (given === undefined || has('t') || has('tmpdir')
      ? (process.env['TMPDIR'] ?? '/tmp')
      : undefined);
  const template = `${folder === undefined ? '' : `${folder}/`}${given ?? 'tmp.XXXXXXXXXX'}${value('suffix') ?? ''}`;
  const name = template.replace(/X{3,}(?=[^X/]*$)/, (run) =>
    Array.from(run, () => letters[process.random.below(letters.length)]).join(''),
  );
  const path = normalizePath(name, process.cwd);
  const { files } = process;
  const error = has('u')
    ? undefined
    : has('d')
      ? files.makeDirectory(path)
      : files.write(path, '', 0o600);
  if (error !== undefined)
    return failWith(
      process,
      `failed to create file via template ‘${template}’: ${errnoMessage(error)}`,
    );
  process.print(`${name}\n`);
  return 0;
});

/** Reads all operands, or standard input. On failure, prints an error and returns undefined. */
function* readAll(process: Process, operands: readonly string[]): Coroutine<string | undefined> {
  if (operands.length === 0) return yield* readInput(process);
  let all = '';
  for (const path of operands) {
    const text = yield* readOperand(process, path);
    if (text === undefined) return undefined;
    all += text;
  }
  return all;
}

const tac = command('tac', { simulated: '' }, function* (process, { operands }) {
  const text = yield* readAll(process, operands);
  if (text === undefined) return 1;
  for (const line of splitLines(text).reverse()) process.print(`${line}\n`);
  return 0;
});

const nl = command(
  'nl',
  {
    simulated: 'b,body-numbering=a|t s,number-separator= v,starting-line-number= w,number-width=',
    counts: 'vw',
  },
  function* (process, { operands, value }) {
    let number = Number(value('v') ?? 1);
    const [width, gap] = [Number(value('w') ?? 6), value('s') ?? '\t'];
    return yield* forEachLine(process, operands, (line) => {
      if (line === '' && value('b') !== 'a') process.print(`${' '.repeat(width + gap.length)}\n`);
      else process.print(`${String(number++).padStart(width)}${gap}${line}\n`);
    });
  },
);

const column = command(
  'column',
  { simulated: 's,separator= t,table' },
  function* (process, { operands, has, value }) {
    const text = yield* readAll(process, operands);
    if (text === undefined) return 1;
    const separator = value('s');
    const rows = splitLines(text)
      .filter((line) => line.trim() !== '')
      .map((line) => (separator === undefined ? line.trim().split(/\s+/) : line.split(separator)));
    if (!has('t')) throw notSimulatedError('filling columns without -t');
    const widths: number[] = [];
    for (const row of rows)
      row.forEach((cell, i) => (widths[i] = Math.max(widths[i] ?? 0, cell.length)));
    for (const row of rows) {
      const cells = row.map((cell, i) =>
        i === row.length - 1 ? cell : cell.padEnd(widths[i] ?? 0),
      );
      process.print(`${cells.join('  ')}\n`);
    }
    return 0;
  },
);

/**
 * Substitutes environment variables in its input. With an operand, only the variables named there.
 */
const envsubst = command(
  'envsubst',
  { simulated: '' },
  function* (process, { operands: [format] }) {
    const given = format?.match(/[A-Za-z_]\w*/g);
    const text = yield* readInput(process);
    process.print(
      text.replaceAll(
        /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g,
        (all, inner?: string, plain?: string) => {
          const name = inner ?? plain ?? '';
          return !given || given.includes(name) ? (process.env[name] ?? '') : all;
        },
      ),
    );
    return 0;
  },
);

/** Runs a command that ignores SIGHUP. On a terminal, its output goes to nohup.out. */
const nohup = command(
  'nohup',
  { simulated: '', stopsAtOperand: true },
  function* (process, { operands: [name, ...rest] }) {
    if (name === undefined) return failWith(process, 'missing operand', 125);
    const found = findCommand(process, new ShellState(process.env, []), [name, ...rest]);
    if (typeof found === 'string') {
      return failWith(process, `failed to run command '${name}': ${errnoMessage('ENOENT')}`, 127);
    }
    const file = process.tty === undefined ? undefined : fileSink(process, 'nohup.out', true);
    const isRedirected = typeof file === 'object';
    if (isRedirected)
      process.printError("nohup: ignoring input and appending output to 'nohup.out'\n");
    process.ignoredSignals = [...new Set([...process.ignoredSignals, 'SIGHUP' as const])];
    return yield* process.exec({
      program: found.program,
      args: argvFor(found, [name, ...rest]),
      tty: undefined,
      ...(isRedirected && { stdin: inboxOf(''), stdout: file, stderr: file }),
    });
  },
);

/** Copies files and sets their mode. */
const install = command(
  'install',
  {
    simulated: `d,directory D g,group= m,mode= o,owner= t,target-directory= T,no-target-directory
    v,verbose`,
    noEffect: 'c',
    noted: 'C,compare p,preserve-timestamps s,strip Z',
  },
  function* (process, words) {
    const { files, cwd } = process;
    const idOf = (option: string, kind: string, file: string) => {
      const name = words.value(option) ?? '';
      const id = accountId(files, file, name);
      if (id === undefined) throw new UsageError(`invalid ${kind} ${quoteForError(process, name)}`);
      return id;
    };
    const attributes = {
      mode: applyMode(process, words.value('m') ?? '755', { type: 'directory', mode: 0 }),
      ...(words.has('o') ? { owner: idOf('o', 'user', '/etc/passwd') } : {}),
      ...(words.has('g') ? { group: idOf('g', 'group', '/etc/group') } : {}),
    };
    if (words.has('d')) {
      return forEachPath(process, words.operands, (path) => {
        const at = normalizePath(path, cwd);
        const error = files.makeDirectory(at) ?? files.setAttributes(at, attributes);
        return (
          error && cannotMessage(process, `create directory ${quoteForError(process, path)}`, error)
        );
      });
    }
    const folder = words.value('t');
    const sources = folder === undefined ? words.operands.slice(0, -1) : words.operands;
    const to = folder ?? words.operands.at(-1);
    if (to === undefined) return failWith(process, 'missing file operand');
    if (sources.length === 0) {
      return failWith(process, `missing destination file operand after '${to}'`);
    }
    const at = normalizePath(to, cwd);
    if (words.has('D')) files.makeDirectory(folder === undefined ? parentOf(at) : at);
    const isFolder = files.stat(at)?.type === 'directory';
    if (isFolder && words.has('T'))
      return failWith(process, `cannot overwrite directory '${to}' with non-directory`);
    if (!isFolder && (sources.length > 1 || folder !== undefined)) {
      return failWith(process, `target '${to}': No such file or directory`);
    }
    for (const from of sources) {
      const text = yield* readOperand(process, from);
      if (text === undefined) return 1;
      const target = isFolder ? `${at}/${from.split('/').pop()}` : at;
      const error =
        files.write(target, text, attributes.mode) ??
        (words.has('o') || words.has('g') ? files.setAttributes(target, attributes) : undefined);
      if (error === undefined && words.has('v'))
        process.print(`'${from}' -> '${isFolder ? joinPath(to, baseName(from)) : to}'\n`);
      if (error !== undefined) {
        return failWith(process, `cannot create regular file '${to}': ${errnoMessage(error)}`);
      }
    }
    return 0;
  },
);

export const smallUtilities: readonly Program[] = [
  install,
  expr,
  realpath,
  readlink,
  mktemp,
  tac,
  nl,
  column,
  envsubst,
  nohup,
];
