/** `swapon`, `swapoff`, `mkswap`, `losetup` and `free`: util-linux 2.39 and procps 4. */
import { fileSize, largeFileText } from '../../../host/files/large-files.ts';
import {
  addSwap,
  swapsInFstab,
  swapsOf,
  swapsPath,
  writeSwaps,
} from '../../../host/kernel-facts/index.ts';
import { normalizePath, type Process } from '../../../host/index.ts';
import { hexIdFrom, uuidFrom } from '../../../host/kernel-facts/machine-id.ts';
import { memoryOf } from '../../../host/runtime/index.ts';
import { command, failWith } from '../../command.ts';
import { errnoMessage } from '../../streams/streams.ts';
import { claimRoot, isRestricted } from '../../../host/permissions/privileges.ts';

const notRoot = 'Not superuser.';

const swapoff = command(
  'swapoff',
  { simulated: 'a,all v,verbose' },
  function* (process, { operands, has }) {
    const { machine } = process;
    if (!has('a') && operands.length === 0) return failWith(process, 'bad usage', 1);
    if (!claimRoot(process)) return failWith(process, notRoot, isRestricted(process) ? 16 : 1);
    const swaps = swapsOf(machine.files);
    const unknown = operands.filter((path) => !swaps.some((swap) => swap.path === path));
    for (const path of unknown) {
      const isThere = process.files.stat(path) !== undefined;
      failWith(
        process,
        `${path}: swapoff failed: ${isThere ? 'Invalid argument' : 'No such file or directory'}`,
      );
    }
    for (const { path } of has('v') ? swaps : [])
      if (has('a') || operands.includes(path)) process.print(`swapoff ${path}\n`);
    writeSwaps(machine.files, has('a') ? [] : swaps.filter(({ path }) => !operands.includes(path)));
    return unknown.length === 0 ? 0 : 4;
  },
);

const swapon = command(
  'swapon',
  { simulated: 'a,all noheadings s,summary show v,verbose' },
  function* (process, { operands, has }) {
    const { files } = process.machine;
    if (has('s')) {
      process.print(files.read(swapsPath) ?? '');
      return 0;
    }
    if (has('show') || (!has('a') && operands.length === 0))
      return show(process, !has('noheadings'));
    if (!claimRoot(process)) return failWith(process, notRoot, 1);
    const known = swapsInFstab(files);
    for (const path of has('a') ? known : operands) {
      if (files.stat(path) === undefined) {
        failWith(process, `cannot open ${path}: No such file or directory`);
        return 255;
      }
      if (!/^(swap area of |$)/.test(files.read(path) ?? '-')) {
        return failWith(process, `${path}: read swap header failed`, 255);
      }
      addSwap(files, path);
      if (has('v')) process.print(`swapon ${path}\n`);
    }
    return 0;
  },
);

const pageBytes = 4_096;

const mkswap = command(
  'mkswap',
  { simulated: '', noEffect: 'f,force' },
  function* (process, { operands: [path] }) {
    if (path === undefined) return failWith(process, 'error: Nowhere to set up swap on?');
    const at = normalizePath(path, process.cwd);
    const text = process.files.read(at);
    if (text === undefined)
      return failWith(process, `cannot open ${path}: No such file or directory`);
    const bytes = Number(/^[a-z ]+ (\d+) bytes/.exec(text)?.[1] ?? fileSize(text)) - pageBytes;
    if (bytes < 9 * pageBytes)
      return failWith(process, 'error: swap area needs to be at least 40 KiB');
    const problem = process.files.write(at, `swap area of ${bytes} bytes\n${largeFileText(bytes)}`);
    if (problem !== undefined)
      return failWith(process, `cannot open ${path}: ${errnoMessage(problem)}`);
    process.print(
      `Setting up swapspace version 1, size = ${formatSize(bytes).replace(/(\.0)?(\wi)$/, ' $2B')} (${bytes} bytes)\n` +
        `no label, UUID=${uuidFrom(hexIdFrom(process.machine.name + at))}\n`,
    );
    return 0;
  },
);

/** kubeadm checks that this command exists. There are no loop devices to list. */
const losetup = command(
  'losetup',
  { simulated: '', noEffect: 'a,all l,list' },
  function* (process, { operands }) {
    return operands.length === 0
      ? 0
      : failWith(process, 'loop devices are not simulated in Kubarium');
  },
);

function show(process: Process, hasHeadings: boolean): number {
  const swaps = swapsOf(process.machine.files);
  if (swaps.length === 0) return 0;
  const width = Math.max(4, ...swaps.map(({ path }) => path.length));
  if (hasHeadings) process.print(`${'NAME'.padEnd(width)} TYPE      SIZE USED PRIO\n`);
  for (const { path, type, kibibytes, priority } of swaps) {
    const size = formatSize(kibibytes * 1024).replace(/(\.0)?(\w)i$/, '$2');
    process.print(
      `${path.padEnd(width)} ${type.padEnd(9)} ${size.padStart(4)}   0B ${String(priority).padStart(4)}\n`,
    );
  }
  return 0;
}

/** Formats a size as `free -h` does: three digits and a unit. */
function formatSize(bytes: number): string {
  const units = ['B', 'Ki', 'Mi', 'Gi', 'Ti'];
  let value = bytes;
  let unit = 0;
  while (value >= 1024) {
    value /= 1024;
    unit += 1;
  }
  return `${unit > 0 && value < 10 ? value.toFixed(1) : value.toFixed(0)}${units[unit]}`;
}

const free = command(
  'free',
  {
    simulated: 'b,bytes g,gibi h,human m,mebi t,total',
    noEffect: 'k,kibi',
    noted: 'l,lohi w,wide',
  },
  function* (process, { has }) {
    const {
      total,
      used,
      free: unused,
      shared,
      cache,
      available,
      swap,
      swapUsed,
    } = memoryOf(process.machine);
    const unit = has('b') ? 1 : has('m') ? 2 ** 20 : has('g') ? 2 ** 30 : 1024;
    const cell = (bytes: number) =>
      (has('h') ? formatSize(bytes) : String(Math.floor(bytes / unit))).padStart(12);
    const memory = [total, used, unused, shared, cache, available];
    process.print(
      '               total        used        free      shared  buff/cache   available\n' +
        `Mem:    ${memory.map(cell).join('')}\nSwap:   ${[swap, swapUsed, swap - swapUsed].map(cell).join('')}\n`,
    );
    if (has('t'))
      process.print(
        `Total:  ${[total + swap, used + swapUsed, unused + swap - swapUsed].map(cell).join('')}\n`,
      );
    return 0;
  },
);

export const swapCommands = [swapoff, swapon, mkswap, losetup, free];
