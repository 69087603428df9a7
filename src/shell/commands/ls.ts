/** `ls`, with GNU's or BusyBox's output. */
import { workCosts } from '../../host/cpu/work-budget.ts';
import {
  type FileEntry,
  type Files,
  normalizePath,
  parentOf,
  type Process,
} from '../../host/index.ts';
import { fileSize } from '../../host/files/large-files.ts';
import { isStdoutTerminal } from '../../host/terminals/terminal.ts';
import { largest } from '../../kernel/lists.ts';
import { command, failWith, notSimulatedError, type ParsedArgs } from '../command.ts';
import { patternToRegExp } from '../expansion/pattern.ts';
import { errnoMessage } from '../streams/streams.ts';
import { accountName, ownershipOf } from './accounts.ts';
import { formatDate } from './date-format.ts';
import { isGnu } from './gnu.ts';
import { humanSizeGnu } from './human-size.ts';
import { executeBit } from '../../host/permissions/identity.ts';
import { localZoneOf } from '../../host/processes/local-time.ts';
import { remoteReadError } from '../../host/remote-files/read-error.ts';

/** Formats a mode like `drwxr-xr-x`. */
export const formatMode = (entry: FileEntry): string => {
  if (entry.type === 'link') return 'lrwxrwxrwx';
  const bits = [6, 3, 0].map((shift, i) => {
    const three = entry.mode >> shift;
    // The setuid, setgid and sticky bits are shown in place of an x.
    const special = entry.mode & (0o4000 >> i) ? (i === 2 ? 't' : 's') : undefined;
    const last = three & 1 ? (special ?? 'x') : (special?.toUpperCase() ?? '-');
    return `${three & 4 ? 'r' : '-'}${three & 2 ? 'w' : '-'}${last}`;
  });
  return (entry.type === 'directory' ? 'd' : '-') + bits.join('');
};

/** Returns the indicator that `-F` appends to a name. */
const markOf = (entry: FileEntry): string =>
  entry.type === 'directory' ? '/' : entry.type === 'link' ? '@' : entry.mode & 0o111 ? '*' : '';

interface Row {
  readonly name: string;
  readonly path: string;
  readonly entry: FileEntry;
  readonly bytes: number;
  readonly writtenAt: number;
}

function rowOf(
  { files }: Process,
  directory: string,
  name: string,
  isFollowed = false,
): Row | undefined {
  const path = normalizePath(name, directory);
  const entry = (isFollowed ? files.stat(path) : undefined) ?? files.entry(path);
  if (entry === undefined) return undefined;
  const bytes =
    entry.type === 'file'
      ? fileSize(entry.text)
      : entry.type === 'link'
        ? entry.target.length
        : 4096;
  return { name, path, entry, bytes, writtenAt: files.writtenAt(path) };
}

/** Returns the size on disk in KiB. */
const blocksOf = ({ entry, bytes }: Row): number =>
  entry.type === 'link' ? 0 : Math.ceil(bytes / 4096) * 4;

/** Returns the link count. A directory has one from itself, its parent and each subdirectory. */
function linksOf(files: Files, { entry, path }: Row): number {
  if (entry.type !== 'directory') return 1;
  const inner = files.list(path) ?? [];
  return 2 + inner.filter((name) => files.entry(`${path}/${name}`)?.type === 'directory').length;
}

const halfYearMs = 182 * 24 * 3_600_000;

function dateOf({ writtenAt }: Row, process: Process, { has, value }: ParsedArgs): string {
  const [now, zone] = [process.site.clock, localZoneOf(process, writtenAt)];
  const style = has('full-time') ? 'full-iso' : value('time-style');
  if (style !== undefined)
    return formatDate(writtenAt, style === 'full-iso' ? '%F %T.%N %z' : '%F %H:%M', zone);
  return formatDate(writtenAt, now - writtenAt > halfYearMs ? '%b %e  %Y' : '%b %e %H:%M', zone);
}

const humanSize = (bytes: number): string =>
  bytes < 1024 ? String(bytes) : humanSizeGnu(bytes / 1024);

/** Returns a name with the quotes of `-Q` and the indicator of `-F` or `-p`. */
const labelOf = ({ name, entry }: Row, has: ParsedArgs['has']): string =>
  (has('Q') ? JSON.stringify(name) : name) +
  (has('F') || (has('p') && entry.type === 'directory') ? markOf(entry) : '');

function longLines(process: Process, rows: readonly Row[], words: ParsedArgs): string {
  const { has } = words;
  const named = (list: string, id: number) =>
    (has('n') ? undefined : accountName(process.files, list, id)) ?? String(id);
  const { files } = process;
  const cells = rows.map((row) => {
    const { owner, group } = ownershipOf(process, row.path, row.entry);
    return [
      String(linksOf(files, row)),
      named('/etc/passwd', owner),
      named('/etc/group', group),
      has('h') ? humanSize(row.bytes) : String(row.bytes),
    ];
  });
  const widest = (i: number) => largest(cells.map((row) => row[i]?.length ?? 0));
  const [links = 0, owner = 0, group = 0, size = 0] = isGnu(process)
    ? [0, 1, 2, 3].map(widest)
    : [4, 8, 8, 9];
  return rows
    .map((row, i) => {
      const [count = '', user = '', groupName = '', bytes = ''] = cells[i] ?? [];
      const label =
        row.entry.type === 'link' ? `${row.name} -> ${row.entry.target}` : labelOf(row, has);
      const owners =
        (has('g') ? '' : `${user.padEnd(owner)} `) +
        (has('o') || has('G') ? '' : `${groupName.padEnd(group)} `);
      return (
        `${formatMode(row.entry)} ${count.padStart(links)} ${owners}` +
        `${bytes.padStart(size)} ${dateOf(row, process, words)} ${label}\n`
      );
    })
    .join('');
}

/** Lays out names down as many columns as fit in the terminal. */
function columnLines(names: readonly string[], width: number, isEven: boolean): string {
  const widest = largest(
    names.map((name) => name.length),
    0,
  );
  for (let rows = 1; rows <= names.length; rows++) {
    const count = Math.ceil(names.length / rows);
    const columns = Array.from({ length: count }, (_, i) => names.slice(i * rows, (i + 1) * rows));
    const widths = columns.map(
      (column) => 2 + (isEven ? widest : largest(column.map((name) => name.length))),
    );
    if (widths.reduce((sum, one) => sum + one, -2) > width && rows < names.length) continue;
    return Array.from(
      { length: rows },
      (_, row) =>
        `${columns
          .map((column, i) => (column[row] ?? '').padEnd(widths[i] ?? 0))
          .join('')
          .trimEnd()}\n`,
    ).join('');
  }
  return '';
}

/** The most links that `-LR` follows. Each level of links can double the output. */
const maxFollowedLinks = 1_000;

export const ls = command(
  'ls',
  {
    simulated: `1 a,all A,almost-all C d,directory F,classify full-time g G,no-group group-directories-first
    h,human-readable I,ignore= l L,dereference m n,numeric-uid-gid o p Q,quote-name
    r,reverse R,recursive S t time-style=full-iso|long-iso`,
    noEffect: 'k,kibibytes N,literal U',
    noted: 'c color=? u Z,context',
  },
  function* (process, words) {
    const { operands, has, values } = words;
    const isLong = ['l', 'n', 'g', 'o', 'full-time'].some(has);
    const ignored = values('I').map((pattern) => patternToRegExp(pattern));
    const { files, cwd, tty } = process;
    const order = (rows: Row[]): Row[] => {
      if (has('t')) rows.sort((a, b) => b.writtenAt - a.writtenAt);
      if (has('S')) rows.sort((a, b) => b.bytes - a.bytes);
      if (has('r')) rows.reverse();
      const rank = ({ entry }: Row) => Number(entry.type !== 'directory');
      return has('group-directories-first') ? rows.sort((a, b) => rank(a) - rank(b)) : rows;
    };
    const show = (directory: string, names: readonly string[]) => {
      const rows = order(names.flatMap((name) => rowOf(process, directory, name, has('L')) ?? []));
      const short = rows.map((row) => labelOf(row, has));
      if (isLong) process.print(longLines(process, rows, words));
      else if (has('m') && short.length > 0) process.print(`${short.join(', ')}\n`);
      else if ((isStdoutTerminal(process) || has('C')) && !has('1'))
        process.print(columnLines(short, tty?.columns ?? 80, !isGnu(process)));
      else process.print(short.map((name) => `${name}\n`).join(''));
      return rows;
    };
    let status = 0;
    let followedLinks = 0;
    const showDirectory = (
      path: string,
      location: string,
      title: string | undefined,
      ancestors: readonly string[] = [],
    ) => {
      const at = has('L') ? files.follow(location) : location;
      if (at !== location && ++followedLinks > maxFollowedLinks)
        throw notSimulatedError(`following more than ${maxFollowedLinks} links`);
      if (ancestors.includes(at)) {
        status = failWith(process, `${path}: not listing already-listed directory`, 2);
        return;
      }
      if (files.isRefused(at)) {
        status = failWith(process, `cannot open directory '${path}': ${errnoMessage('EACCES')}`, 2);
        return;
      }
      const names = (files.list(at) ?? []).filter(
        (name) =>
          (has('a') || has('A') || !name.startsWith('.')) && !ignored.some((one) => one.test(name)),
      );
      process.charge(names.length * workCosts.file);
      const all = has('a') ? ['.', '..', ...names] : names;
      if (title !== undefined) process.print(title);
      if (isLong) {
        const rows = all.flatMap((name) => rowOf(process, at, name, has('L')) ?? []);
        const total = rows.reduce((sum, row) => sum + blocksOf(row), 0);
        process.print(`total ${has('h') ? humanSizeGnu(total) : total}\n`);
      }
      const shown = show(at, all);
      if (!has('R')) return;
      for (const { name, entry } of shown.filter((row) => !/^\.\.?$/.test(row.name))) {
        const below = `${path === '/' ? '' : path}/${name}`;
        if (entry.type === 'directory')
          showDirectory(below, normalizePath(name, at), `\n${below}:\n`, [...ancestors, at]);
      }
    };
    const single: string[] = [];
    const directories: string[] = [];
    for (const path of operands.length === 0 ? ['.'] : operands) {
      const at = normalizePath(path, cwd);
      const error = yield* remoteReadError(process, at);
      const isFollowed = !isLong || has('L') || /[./]$/.test(path);
      const entry = (isFollowed ? files.stat(at) : undefined) ?? files.entry(at);
      const isRefused = files.isRefused(parentOf(at), executeBit);
      const failure =
        error === 'EACCES' && (entry?.type === 'file' || has('d')) ? undefined : error;
      if (entry === undefined || isRefused || failure) {
        const problem = errnoMessage(failure ?? (isRefused ? 'EACCES' : 'ENOENT'));
        failWith(
          process,
          isGnu(process) ? `cannot access '${path}': ${problem}` : `${path}: ${problem}`,
        );
        status = isGnu(process) ? 2 : 1;
      } else if (entry.type !== 'directory' || has('d')) single.push(path);
      else directories.push(path);
    }
    show(cwd, single.sort());
    const hasTitles = directories.length + single.length > 1 || has('R');
    directories.sort().forEach((path, i) => {
      const gap = i > 0 || single.length > 0 ? '\n' : '';
      showDirectory(path, normalizePath(path, cwd), hasTitles ? `${gap}${path}:\n` : undefined);
    });
    return status;
  },
);
