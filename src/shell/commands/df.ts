/**
 * df, as coreutils 9.1 and BusyBox print it.
 *
 * Simplified (Other commands): `df -i` estimates the used inodes from the used space.
 */
import { type Process, normalizePath } from '../../host/index.ts';
import { mountsOf, runtimeOf } from '../../host/runtime/index.ts';
import { command, failWith, type ParsedArgs } from '../command.ts';
import { spaceOf } from '../../host/files/large-writes.ts';
import { errnoMessage } from '../streams/streams.ts';
import { isGnu } from './gnu.ts';
import { humanSizeGnu, humanSizeBusybox } from './human-size.ts';

/** The usage of one file system, in KiB or in inodes. */
interface DiskUsage {
  readonly device: string;
  readonly at: string;
  readonly type: string;
  readonly total: number;
  readonly used: number;
}

/** Returns the mounts that can store data. */
function listDiskUsage(process: Process): readonly DiskUsage[] {
  return mountsOf(process, runtimeOf(process.machine)).flatMap((mount) => {
    const space = spaceOf(process, mount);
    if (space === undefined) return [];
    const total = Math.floor(space.total / 1024);
    return [{ ...mount, total, used: Math.min(total, Math.ceil(space.used / 4096) * 4) }];
  });
}

/** The mount that a path is on. */
const usageAt = (spaces: readonly DiskUsage[], path: string): DiskUsage | undefined =>
  spaces
    .filter(({ at }) => at === '/' || path === at || path.startsWith(`${at}/`))
    .toSorted((a, b) => b.at.length - a.at.length)[0];

export const df = command(
  'df',
  {
    simulated:
      'B,block-size=K|1K|M|1M|G|1G h,human-readable i,inodes m T,print-type t,type= total x,exclude-type=',
    noEffect: 'k l,local no-sync P,portability sync',
    noted: 'a,all',
  },
  function* (process, words) {
    const { operands } = words;
    const { files, cwd } = process;
    const spaces = listDiskUsage(process);
    const isGnuDf = isGnu(process);
    let status = 0;
    const asked: DiskUsage[] = [];
    for (const path of operands) {
      const at = files.follow(normalizePath(path, cwd));
      const space = files.stat(at) === undefined ? undefined : usageAt(spaces, at);
      if (space !== undefined) asked.push(space);
      else {
        const problem = isGnuDf ? errnoMessage('ENOENT') : "can't find mount point";
        status = failWith(process, `${path}: ${problem}`);
      }
    }
    if (operands.length > 0 && asked.length === 0) return status;
    const types = words.values('t');
    const shown = (
      operands.length > 0 ? asked : spaces.filter(isGnuDf ? isListed(spaces) : Boolean)
    ).filter(
      ({ type }) =>
        (types.length === 0 || types.includes(type)) && !words.values('x').includes(type),
    );
    const rows = words.has('i') ? shown.map(inodeUsageOf) : shown;
    const all = words.has('total') ? [...rows, totalOf(rows)] : rows;
    process.print(isGnuDf ? gnuTable(all, words) : busyboxTable(all, words));
    return status;
  },
);

/** mkfs.ext4 creates one inode for each 16 KiB. A file is taken to have 128 KiB on average. */
const inodeUsageOf = (disk: DiskUsage): DiskUsage => ({
  ...disk,
  total: Math.ceil(disk.total / 16),
  used: 1 + Math.floor(disk.used / 128),
});

const totalOf = (disks: readonly DiskUsage[]): DiskUsage => ({
  device: 'total',
  at: '-',
  type: '-',
  total: disks.reduce((sum, { total }) => sum + total, 0),
  used: disks.reduce((sum, { used }) => sum + used, 0),
});

/** GNU df lists each device once, under its shortest mount point. */
const isListed =
  (spaces: readonly DiskUsage[]) =>
  (one: DiskUsage): boolean =>
    one.device === 'tmpfs' ||
    !spaces.some(
      ({ device, at }) =>
        device === one.device &&
        (at.length < one.at.length || (at.length === one.at.length && at < one.at)),
    );

const usePercent = ({ used, total }: DiskUsage): string => `${Math.ceil((used / total) * 100)}%`;

/** Returns the block size's letter: K, M or G. */
const unitOf = ({ has, value }: ParsedArgs): string => value('B')?.at(-1) ?? (has('m') ? 'M' : 'K');

function formatAmount(
  amount: number,
  words: ParsedArgs,
  humanSize: (kibibytes: number) => string,
): string {
  if (words.has('i'))
    return words.has('h') && amount >= 1024 ? humanSize(amount / 1024) : String(amount);
  if (words.has('h')) return humanSize(amount);
  const unit = unitOf(words);
  return `${Math.ceil(amount / 1024 ** 'KMG'.indexOf(unit))}${words.value('B') === unit ? unit : ''}`;
}

function gnuTable(spaces: readonly DiskUsage[], words: ParsedArgs): string {
  const { has } = words;
  const shown = (amount: number) => formatAmount(amount, words, humanSizeGnu);
  const head = has('i')
    ? ['Inodes', 'IUsed', 'IFree', 'IUse%']
    : has('h')
      ? ['Size', 'Used', 'Avail', 'Use%']
      : [`1${unitOf(words)}-blocks`, 'Used', 'Available', 'Use%'];
  const rows = [
    ['Filesystem', 'Type', ...head, 'Mounted on'],
    ...spaces.map((one) => [
      one.device,
      one.type,
      ...[one.total, one.used, one.total - one.used].map(shown),
      usePercent(one),
      one.at,
    ]),
  ];
  const least = [14, 0, 5, 5, 5, 4, 0];
  const widths = least.map((width, i) =>
    rows.reduce((most, row) => Math.max(most, row[i]?.length ?? 0), width),
  );
  return rows
    .map((row) => {
      const cells = row.map((cell, i) =>
        i < 2 ? cell.padEnd(widths[i] ?? 0) : i < 6 ? cell.padStart(widths[i] ?? 0) : cell,
      );
      return `${cells.filter((_, i) => has('T') || i !== 1).join(' ')}\n`;
    })
    .join('');
}

function busyboxTable(spaces: readonly DiskUsage[], words: ParsedArgs): string {
  const { has } = words;
  const shown = (amount: number) => formatAmount(amount, words, humanSizeBusybox).padStart(9);
  const size = has('i') ? '   Inodes' : has('h') ? '     Size' : `1${unitOf(words)}-blocks`;
  const typeCell = (type: string) => (has('T') ? `${type.padEnd(10)} ` : '');
  const rows = spaces.map((one) => {
    const numbers = [one.total, one.used, one.total - one.used].map(shown).join(' ');
    return `${one.device.padEnd(20)} ${typeCell(one.type)}${numbers} ${usePercent(one).padStart(4)} ${one.at}\n`;
  });
  return `Filesystem           ${typeCell('Type')}${size}      Used Available Use% Mounted on\n${rows.join('')}`;
}
