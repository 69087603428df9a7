/**
 * `journalctl` (systemd 255).
 *
 * Simplified (Linux): The journal has the last 1,000 lines of each service, and of the
 * kernel. `journalctl` never starts a pager.
 */
import type { Coroutine } from '../../kernel/index.ts';
import type { OptionSpec, ParsedArgs } from '../../lib/flags/getopt.ts';
import { Inbox } from '../processes/inbox.ts';
import { JournalArgumentError, journalFilter, parseSpan } from './journal-filter.ts';
import { bootIdOf, explain, formatEntry, fromKernel, type JournalEntry } from './journal-format.ts';
import type { Machine } from '../machine.ts';
import { hexIdFrom } from '../kernel-facts/machine-id.ts';
import { showNote } from '../notes/not-simulated.ts';
import { programWithOptions, refuseNotSimulated } from '../processes/options.ts';
import type { Process } from '../processes/process.ts';
import { select } from '../processes/program.ts';
import type { JournalLine } from './service.ts';
import { type Systemd, systemdOf } from './systemd-manager.ts';
import { statusTime, versionText } from './systemd-text.ts';
import { claimRootIfStrict, isJournalReader } from '../permissions/privileges.ts';

const options: OptionSpec = {
  simulated: `b,boot=? disk-usage e,pager-end f,follow g,grep= k,dmesg list-boots n,lines=? no-hostname no-tail
    o,output= p,priority= q,quiet r,reverse rotate S,since= t,identifier= u,unit= U,until= vacuum-files=
    vacuum-size= vacuum-time= version x,catalog`,
  noEffect: 'a,all flush l,full m,merge no-pager sync system utc',
  normalize: attachOptionalValues,
};

/** Rewrites `-n 5` and `-b -1` as `-n5` and `-b-1`. journalctl takes these values from the next word. */
function attachOptionalValues(args: readonly string[]): readonly string[] {
  const words: string[] = [];
  for (const word of args) {
    const last = words.at(-1) ?? '';
    const isValue =
      /^(-[aefklqrx]*[bn]|--lines|--boot)$/.test(last) && /^([-+]?\d+|all|[\da-f]{32})$/.test(word);
    words.push(isValue ? `${words.pop()}${last.startsWith('--') ? '=' : ''}${word}` : word);
  }
  return words;
}

export const journalctl = programWithOptions('journalctl', options, function* (process, words) {
  const systemd = systemdOf(process.machine);
  if (words.has('version')) {
    process.print(versionText(process.files));
    return 0;
  }
  const format = words.value('o') ?? 'short';
  if (/^(export|help|json-(sse|seq)|short-delta)$/.test(format))
    return refuseNotSimulated(process, `-o ${format}`);
  try {
    if (
      !/^(cat|json(-pretty)?|verbose|with-unit|short(-(full|iso|iso-precise|monotonic|precise|unix))?)$/.test(
        format,
      )
    )
      throw new JournalArgumentError(`Unknown output format '${format}'.`);
    if (words.has('f') && words.has('r'))
      throw new JournalArgumentError('Please specify either --reverse or --follow, not both.');
    if (systemd === undefined) {
      process.printError('No journal files were found.\n');
      process.print('-- No entries --\n');
      return 0;
    }
    if (words.has('list-boots')) return listBoots(process, systemd);
    if (words.given.some((name) => /^(disk-usage|flush|rotate|sync|vacuum-.*)$/.test(name)))
      return maintain(process, systemd, words);
    return yield* show(process, systemd, words);
  } catch (problem) {
    if (!(problem instanceof JournalArgumentError)) throw problem;
    process.printError(`${problem.message}\n`);
    return 1;
  }
});

/** Returns the entries of the kernel and all services in order, except for lines in `seen`, to which it adds them. */
function readEntries(
  { kernelLog }: Machine,
  { services, bootTimes }: Systemd,
  seen = new WeakSet<object>(),
): JournalEntry[] {
  const entries: JournalEntry[] = [];
  const add = (original: object, line: JournalLine, unit: string): void => {
    if (seen.has(original)) return;
    seen.add(original);
    entries.push({ ...line, unit, bootTime: bootTimes.findLast((time) => time <= line.time) ?? 0 });
  };
  for (const line of kernelLog.lines) add(line, fromKernel(line), '');
  for (const { journal, fullName } of services.values())
    for (const line of journal) add(line, line, fullName);
  return entries.sort((a, b) => a.time - b.time);
}

/** Applies `-n`: `5` keeps the last five entries, and `+5` the first five. */
function limit(
  entries: readonly JournalEntry[],
  { has, value }: ParsedArgs,
): readonly JournalEntry[] {
  const implied = has('f') && !has('S') && !has('no-tail') ? '10' : has('e') ? '1000' : 'all';
  const asked = (value('n') ?? implied) || '10';
  if (asked === 'all') return entries;
  if (!/^\+?\d+$/.test(asked))
    throw new JournalArgumentError(`Failed to parse --lines='${asked}'.`);
  const count = Number(asked);
  return asked.startsWith('+')
    ? entries.slice(0, count)
    : entries.slice(Math.max(0, entries.length - count));
}

const permissionHint = `Hint: You are currently not seeing messages from other users and the system.
      Users in groups 'adm', 'systemd-journal' can see all messages.
      Pass -q to turn off this notice.
`;

function* show(process: Process, systemd: Systemd, words: ParsedArgs): Coroutine<number> {
  const { machine } = process;
  const { has, value } = words;
  const format = value('o') ?? 'short';
  const hasNotices = !has('q') && format.startsWith('short');
  const filter = journalFilter(machine, systemd.bootTimes, words);
  const mayRead = isJournalReader(process) || claimRootIfStrict(process);
  if (!mayRead && !has('q')) process.printError(permissionHint);
  const isWanted = mayRead ? filter : () => false;
  const seen = new WeakSet<object>();
  let lastBoot: number | undefined;
  const print = (entries: readonly JournalEntry[]) => {
    for (const entry of entries) {
      if (hasNotices && (lastBoot ?? entry.bootTime) !== entry.bootTime)
        process.print(`-- Boot ${bootIdOf(machine, entry.bootTime)} --\n`);
      lastBoot = entry.bootTime;
      const explanation = has('x') && format.startsWith('short') ? explain(machine, entry) : '';
      process.print(`${formatEntry(machine, entry, format, !has('no-hostname'))}\n${explanation}`);
    }
  };
  const shown = limit(readEntries(machine, systemd, seen).filter(isWanted), words);
  if (has('k')) showNote(process, 'kernelLog');
  if (shown.length === 0 && hasNotices && !has('f')) process.print('-- No entries --\n');
  print(has('r') ? shown.toReversed() : shown);
  if (!has('f')) return Number(has('g') && shown.length === 0);
  const updates = new Inbox<true>();
  const notify = () => {
    if (updates.size === 0) updates.push(true);
  };
  for (const { followers } of [systemd, machine.kernelLog]) {
    followers.add(notify);
    process.onExit(() => followers.delete(notify));
  }
  for (;;) {
    yield* select([updates]);
    print(readEntries(machine, systemd, seen).filter(isWanted));
  }
}

function listBoots(process: Process, systemd: Systemd): number {
  const { bootTimes } = systemd;
  const entries = readEntries(process.machine, systemd);
  process.print(`IDX ${'BOOT ID'.padEnd(32)} ${'FIRST ENTRY'.padEnd(27)} LAST ENTRY\n`);
  for (const [at, time] of bootTimes.entries()) {
    const last = entries.findLast(({ bootTime }) => bootTime === time)?.time ?? time;
    const index = String(at + 1 - bootTimes.length).padStart(3);
    process.print(
      `${index} ${bootIdOf(process.machine, time)} ${statusTime(time)} ${statusTime(last)}\n`,
    );
  }
  return 0;
}

/** For each journal, when its entries were last archived by `--rotate`, in ms since 1970. */
const archivedAt = new WeakMap<Systemd, number>();
/** The size of a new journal file. The simulated entries never fill one. */
const fileMiB = 8;

/** `--disk-usage`, `--rotate` and `--vacuum-*`. Vacuuming deletes only archived entries. */
function maintain(process: Process, systemd: Systemd, words: ParsedArgs): number {
  const { clock } = process.site;
  if (words.has('disk-usage')) {
    const size = fileMiB * (archivedAt.has(systemd) ? 2 : 1);
    process.print(`Archived and active journals take up ${size}.0M in the file system.\n`);
    return 0;
  }
  const [size, time, files] = ['size', 'time', 'files'].map((name) =>
    words.value(`vacuum-${name}`),
  );
  const [, digits, unit = ''] = /^([\d.]+)([KMGT]?)B?$/.exec(size ?? '1T') ?? [];
  const maxMiB = Number(digits) * 1024 ** (unit === '' ? -2 : 'KMGT'.indexOf(unit) - 1);
  const maxAgeMs = time === undefined ? Infinity : parseSpan(time);
  if (Number.isNaN(maxMiB)) throw new JournalArgumentError(`Failed to parse vacuum size: ${size}`);
  if (Number.isNaN(maxAgeMs))
    throw new JournalArgumentError(`Failed to parse vacuum time: ${time}`);
  const isRoot = process.identity.uid === 0;
  if (words.has('rotate') && !isRoot)
    throw new JournalArgumentError(
      'Failed to connect to /run/systemd/journal/io.systemd.journal: Permission denied',
    );
  if (words.has('rotate')) archivedAt.set(systemd, clock);
  if ((size ?? time ?? files) === undefined) return 0;
  const until = archivedAt.get(systemd);
  const isTooOld = (readEntries(process.machine, systemd)[0]?.time ?? clock) < clock - maxAgeMs;
  const isDeleted =
    isRoot && until !== undefined && (maxMiB < 2 * fileMiB || files === '1' || isTooOld);
  if (isDeleted) {
    archivedAt.delete(systemd);
    const journals = [...systemd.services.values()].map(({ journal }) => journal);
    for (const journal of [process.machine.kernelLog.lines, ...journals])
      journal.splice(0, journal.findLastIndex((line) => line.time <= until) + 1);
  }
  const folder = `/var/log/journal/${process.files.read('/etc/machine-id')?.trim() ?? hexIdFrom(process.machine.name)}`;
  process.printError(
    `Vacuuming done, freed ${isDeleted ? `${fileMiB}.0M` : '0B'} of archived journals from ${folder}.\n`,
  );
  return 0;
}
