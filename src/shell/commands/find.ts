/**
 * POSIX `find` with the common GNU extensions.
 *
 * Simplified (Other commands): `find` has no `-ls`, has no time formats in `-printf`, and does not
 * descend into symbolic links to directories.
 */
import { workCosts } from '../../host/cpu/work-budget.ts';
import { maxDepth } from '../../lib/depth.ts';
import { Nesting } from '../../kernel/limits.ts';
import { type FileEntry, type Process, type Program, normalizePath } from '../../host/index.ts';
import { fileSize } from '../../host/files/large-files.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { failWith, notSimulatedError } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { applyMode } from './permissions.ts';
import { patternToRegExp } from '../expansion/pattern.ts';
import { errnoMessage } from '../streams/streams.ts';
import { accountId, accountName, ownershipOf } from './accounts.ts';
import { baseName, cannotMessage, joinPath, isWalkRefused } from './file-helpers.ts';
import { quoteForError, gnuOrBusybox } from './gnu.ts';
import { runCommand } from './wrappers.ts';
import { expandEscapes } from '../builtins/printf.ts';
import { posixToRegExpSource } from '../../lib/posix-regexp.ts';

interface Visit {
  /** The path as it is printed. */
  readonly path: string;
  readonly at: string;
  readonly entry: FileEntry;
  readonly depth: number;
  isPruned?: boolean;
}

type Test = (visit: Visit) => boolean;

type Expression =
  | Test
  | { readonly operator: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
  | { readonly operator: 'not'; readonly of: Expression }
  | { readonly operator: 'exec'; readonly words: readonly string[] };

/** Wraps an action as a test that is always true. */
const asAction =
  (act?: (visit: Visit) => unknown): Test =>
  (visit) => {
    act?.(visit);
    return true;
  };

class Search {
  private readonly nesting = new Nesting(maxDepth);
  private readonly process: Process;
  private readonly words: string[];
  private readonly expression: Expression;
  /** The commands of `-exec … +`, with the paths collected for each. */
  private readonly batches: { words: string[]; paths: string[] }[] = [];
  private readonly depths = { '-mindepth': 0, '-maxdepth': Infinity };
  private hasAction = false;
  private isDepthFirst = false;
  private status = 0;

  constructor(process: Process, words: string[]) {
    this.process = process;
    this.words = words;
    const left = words.length === 0 ? asAction() : this.parseOr();
    if (words.length > 0) throw new UsageError("you have too many ')'");
    this.expression = this.hasAction ? left : { operator: 'and', left, right: this.printing('\n') };
  }

  *run(starts: readonly string[]): Coroutine<number> {
    for (const start of starts) yield* this.walk(start, 0);
    for (const { words, paths } of this.batches) {
      if (paths.length > 0 && (yield* runCommand(this.process, [...words, ...paths])) !== 0)
        this.status = 1;
    }
    return this.status;
  }

  private *walk(path: string, depth: number): Coroutine {
    const { process, depths, expression } = this;
    const at = normalizePath(path, process.cwd);
    const entry = path.endsWith('/') ? process.files.stat(at) : this.entryAt(at, depth);
    if (entry === undefined) {
      this.status = failWith(
        process,
        `${gnuOrBusybox(process, quoteForError(process, path), path)}: ${errnoMessage('ENOENT')}`,
      );
      return;
    }
    const visit: Visit = { path, at, entry, depth };
    const isDeepEnough = depth >= depths['-mindepth'];
    process.charge(workCosts.file);
    if (isDeepEnough && !this.isDepthFirst) yield* this.evaluate(expression, visit);
    if (entry.type === 'directory' && visit.isPruned !== true && depth < depths['-maxdepth']) {
      if (isWalkRefused(process, at, depth))
        this.status = failWith(
          process,
          `${quoteForError(process, path)}: ${errnoMessage('EACCES')}`,
        );
      for (const name of process.files.list(at) ?? [])
        yield* this.walk(joinPath(path, name), depth + 1);
    }
    if (isDeepEnough && this.isDepthFirst) yield* this.evaluate(expression, visit);
  }

  /** `-H` follows a link that is a starting point, and `-L` also links to files below it. */
  private entryAt(at: string, depth: number): FileEntry | undefined {
    const { files, args } = this.process;
    const target =
      args[1] === '-L' || (args[1] === '-H' && depth === 0) ? files.stat(at) : undefined;
    return target !== undefined && (depth === 0 || target.type === 'file')
      ? target
      : files.entry(at);
  }

  private *evaluate(one: Expression, visit: Visit): Coroutine<boolean> {
    if (typeof one === 'function') return one(visit);
    if (one.operator === 'not') return !(yield* this.evaluate(one.of, visit));
    if (one.operator === 'exec') {
      const words = one.words.map((word) => word.replaceAll('{}', () => visit.path));
      return (yield* runCommand(this.process, words)) === 0;
    }
    const left = yield* this.evaluate(one.left, visit);
    return left === (one.operator === 'or') ? left : yield* this.evaluate(one.right, visit);
  }

  private take(...wanted: string[]): boolean {
    return wanted.includes(this.words[0] ?? '') && this.words.shift() !== undefined;
  }

  private parseOr(): Expression {
    const left = this.parseAnd();
    return this.take('-o', '-or')
      ? { operator: 'or', left, right: this.nesting.within(() => this.parseOr()) }
      : left;
  }

  private parseAnd(): Expression {
    const left = this.parsePrimary();
    if (['-o', '-or', ')'].includes(this.words[0] ?? ')')) return left;
    this.take('-a', '-and');
    return { operator: 'and', left, right: this.nesting.within(() => this.parseAnd()) };
  }

  private parsePrimary(): Expression {
    if (this.take('!', '-not'))
      return { operator: 'not', of: this.nesting.within(() => this.parsePrimary()) };
    const name = this.words.shift();
    if (name === undefined) throw new UsageError('invalid expression');
    if (name !== '(') return this.action(name) ?? this.test(name);
    const inner = this.nesting.within(() => this.parseOr());
    if (!this.take(')'))
      throw new UsageError(
        "invalid expression; I was expecting to find a ')' somewhere but did not see one.",
      );
    return inner;
  }

  private argument(name: string, form = /^/): string {
    const word = this.words.shift();
    if (word === undefined) throw new UsageError(`missing argument to \`${name}'`);
    if (!form.test(word)) throw new UsageError(`invalid argument \`${word}' to \`${name}'`);
    return word;
  }

  private printing(end: string): Test {
    return asAction(({ path }) => this.process.print(path + end));
  }

  private action(name: string): Expression | undefined {
    const { process } = this;
    this.hasAction ||= /^-(print[0f]?|delete|exec)$/.test(name);
    this.isDepthFirst ||= name === '-depth' || name === '-delete';
    switch (name) {
      case '-print':
        return this.printing('\n');
      case '-print0':
        return this.printing('\0');
      case '-printf': {
        const format = expandEscapes(this.argument(name));
        return asAction((visit) => process.print(expandPrintf(process, visit, format)));
      }
      case '-prune':
        return asAction((visit) => (visit.isPruned = true));
      case '-delete':
        return asAction(({ at, path, entry }) => {
          if (path === '.') return;
          const isFull = entry.type === 'directory' && process.files.list(at)?.length !== 0;
          const error = isFull ? 'ENOTEMPTY' : process.files.remove(at);
          if (error !== undefined)
            this.status = failWith(
              process,
              cannotMessage(process, `delete ${quoteForError(process, path)}`, error),
            );
        });
      case '-exec':
        return this.execution();
      case '-mindepth':
      case '-maxdepth':
        this.depths[name] = Number(this.argument(name, /^\d+$/));
        return asAction();
      default:
        return /^-(depth|xdev|true)$/.test(name) ? asAction() : undefined;
    }
  }

  private execution(): Expression {
    const words: string[] = [];
    while (!this.take(';')) {
      const word = this.argument('-exec');
      if (word === '{}' && this.take('+')) {
        const paths: string[] = [];
        this.batches.push({ words, paths });
        return asAction(({ path }) => paths.push(path));
      }
      words.push(word);
    }
    return { operator: 'exec', words };
  }

  private test(name: string): Test {
    const { files, site, cwd } = this.process;
    switch (name) {
      case '-name':
      case '-iname':
      case '-path':
      case '-ipath': {
        const pattern = linearRegExp(
          patternToRegExp(this.argument(name)).source,
          name[1] === 'i' ? 'i' : '',
        );
        return ({ path }) => pattern.test(name.endsWith('name') ? baseName(path) : path);
      }
      case '-regex': {
        // In Emacs syntax, `+` and `?` are special unescaped, and parentheses only with a
        // backslash.
        const source = posixToRegExpSource(
          this.argument(name).replaceAll(/[+?]/g, String.raw`\$&`),
          false,
        );
        const pattern = linearRegExp(`^(?:${source})$`);
        return ({ path }) => pattern.test(path);
      }
      case '-type': {
        const letters = this.argument(name, /^[bcdflps,]+$/);
        return ({ entry }) => letters.includes(entry.type.charAt(0));
      }
      case '-empty':
        return ({ at, entry }) =>
          (entry.type === 'file' ? entry.text : files.list(at))?.length === 0;
      case '-size': {
        const size = this.argument(name, /^[-+]?\d+[bckMG]?$/);
        const unit = { c: 1, k: 2 ** 10, M: 2 ** 20, G: 2 ** 30 }[size.slice(-1)] ?? 512;
        return ({ entry }) =>
          matchesCount(
            size,
            Math.ceil((entry.type === 'file' ? fileSize(entry.text) : 4096) / unit),
          );
      }
      case '-mmin':
      case '-mtime': {
        const age = this.argument(name, /^[-+]?(\d+\.?\d*|\.\d+)$/);
        if (age.includes('.'))
          throw new UsageError(`a fraction after ${name} is not simulated in Kubarium`);
        const unit = name === '-mmin' ? 60_000 : 86_400_000;
        return ({ at }) => matchesCount(age, Math.floor((site.clock - files.writtenAt(at)) / unit));
      }
      case '-newer': {
        const since = files.writtenAt(normalizePath(this.argument(name), cwd));
        return ({ at }) => files.writtenAt(at) > since;
      }
      case '-user': {
        const id = accountId(files, '/etc/passwd', this.argument(name));
        return ({ at, entry }) => ownershipOf(this.process, at, entry).owner === id;
      }
      case '-perm': {
        const mode = this.argument(
          name,
          /^[-/]?([0-7]+|[ugoa]*[+=][rwxst]+(,[ugoa]*[+=][rwxst]+)*)$/,
        ).replace(/[^-/].*/, (text) =>
          applyMode(this.process, text, { type: 'directory', mode: 0 }).toString(8),
        );
        return ({ entry }) => entry.type !== 'link' && hasMode(mode, entry.mode);
      }
      default:
        if (realPredicates.includes(name.replace(/^(-newer)\w\w$/, '$1XY')))
          throw notSimulatedError(name);
        throw new UsageError(
          name.startsWith('-')
            ? `unknown predicate \`${name}'`
            : `paths must precede expression: \`${name}'`,
        );
    }
  }
}

/** The options, tests and actions of GNU find that are not simulated. */
const realPredicates: readonly string[] =
  `-D -O -amin -anewer -atime -cmin -cnewer -context -ctime -d -daystart -execdir -executable -false
  -files0-from -fls -follow -fprint -fprint0 -fprintf -fstype -gid -group -help --help -ignore_readdir_race
  -ilname -inum -iregex -iwholename -links -lname -ls -mount -newerXY -nogroup -noignore_readdir_race -noleaf
  -nouser -nowarn -ok -okdir -quit -readable -regextype -samefile -uid -used -version --version -warn
  -wholename -writable -xtype`.split(/\s+/);

/** Expands the format of `-printf`. */
function expandPrintf(process: Process, { at, path, entry, depth }: Visit, format: string): string {
  const { files } = process;
  const { owner } = ownershipOf(process, at, entry);
  const { mode = 0o777 } = entry.type === 'link' ? {} : entry;
  const directives: Readonly<Record<string, string | number>> = {
    '%': '%',
    p: path,
    P: depth === 0 ? '' : path.split('/').slice(-depth).join('/'),
    f: baseName(path),
    h: path.includes('/') ? path.replace(/\/[^/]*$/, '') : '.',
    d: depth,
    y: entry.type.charAt(0),
    l: entry.type === 'link' ? entry.target : '',
    s: entry.type === 'file' ? fileSize(entry.text) : 4096,
    m: (mode & 0o7777).toString(8),
    u: accountName(files, '/etc/passwd', owner) ?? owner,
  };
  return format.replaceAll(
    /%(-?)(\d{0,3})(.)/g,
    (all, left: string, width: string, letter: string) => {
      if (directives[letter] === undefined)
        throw new UsageError(`-printf ${all} is not simulated in Kubarium`);
      return String(directives[letter])[left === '' ? 'padStart' : 'padEnd'](Number(width));
    },
  );
}

/** Compares with a numeric argument: `+5` means more than five, `-5` fewer than five. */
function matchesCount(wanted: string, count: number): boolean {
  const number = Math.abs(Number.parseInt(wanted, 10));
  return wanted[0] === '+' ? count > number : wanted[0] === '-' ? count < number : count === number;
}

/** `-perm`: `-644` requires all of these bits, `/644` any of them. */
function hasMode(wanted: string, mode: number): boolean {
  const bits = Number.parseInt(wanted.replace(/^\D/, ''), 8);
  return wanted[0] === '/'
    ? (mode & bits) !== 0
    : (wanted[0] === '-' ? mode & bits : mode) === bits;
}

export const find: Program = {
  name: 'find',
  *main(process) {
    const words = process.args.slice(/^-[HLP]$/.test(process.args[1] ?? '') ? 2 : 1);
    const first = words.findIndex((word) => /^[-(!]/.test(word));
    const starts = words.splice(0, first < 0 ? words.length : first);
    return yield* new Search(process, words).run(starts.length === 0 ? ['.'] : starts);
  },
};
