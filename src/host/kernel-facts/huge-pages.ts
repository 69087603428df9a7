/**
 * The kernel's pools of huge pages, which its arguments, `vm.nr_hugepages` or sysfs fill.
 *
 * Simplified (Linux): Huge pages take memory, and Pods can request them, but no program uses them.
 * A volume of huge pages holds ordinary files. The pools leave 768 MiB of the machine's memory.
 */
import { parentOf } from '../files/files.ts';
import type { Machine } from '../machine.ts';
import type { BootEntry } from './boot-entry.ts';

export const hugePageSizes = { '1Gi': 2 ** 30, '2Mi': 2 ** 21 } as const;
type PageSize = keyof typeof hugePageSizes;
/** The number of pages of each size. */
export type HugePagePools = Readonly<Record<PageSize, number>>;

export const noHugePages: HugePagePools = { '1Gi': 0, '2Mi': 0 };
const ordinaryBytes = 768 * 2 ** 20;
const pools = new WeakMap<Machine, HugePagePools>();

/** The files that show and set the number of pages in a pool. */
const poolFiles = new Map<string, PageSize>([
  ['/proc/sys/vm/nr_hugepages', '2Mi'],
  ['/sys/kernel/mm/hugepages/hugepages-2048kB/nr_hugepages', '2Mi'],
  ['/sys/kernel/mm/hugepages/hugepages-1048576kB/nr_hugepages', '1Gi'],
]);

export const hugePagesOf = (machine: Machine): HugePagePools => pools.get(machine) ?? noHugePages;

/** Returns the memory that all pools take. */
export const hugePageBytes = (pages: HugePagePools): number =>
  pages['1Gi'] * hugePageSizes['1Gi'] + pages['2Mi'] * hugePageSizes['2Mi'];

/** Like Linux, allocates as many of the wanted pages as fit, without an error. */
function resizePool(machine: Machine, size: PageSize, wanted: number): void {
  const others = { ...hugePagesOf(machine), [size]: 0 };
  const room = Math.max(0, machine.description.memoryBytes - ordinaryBytes - hugePageBytes(others));
  pools.set(machine, {
    ...others,
    [size]: Math.min(wanted, Math.floor(room / hugePageSizes[size])),
  });
}

function generatePoolFiles(machine: Machine): void {
  for (const [path, size] of poolFiles) {
    machine.files.makeDirectory(parentOf(path));
    machine.files.generate(path, () => `${hugePagesOf(machine)[size]}\n`);
  }
}

/** Creates the pools' files, and resizes a pool whenever its file is written. */
export function installHugePageFiles(machine: Machine): void {
  generatePoolFiles(machine);
  machine.files.watch((path) => {
    const size = poolFiles.get(path);
    const text = size && machine.files.read(path);
    if (size === undefined || text === undefined) return;
    // A redirection truncates the file and then appends to it, so the last line counts.
    const wanted = text.trim().split('\n').at(-1) ?? '';
    if (/^\d+$/.test(wanted)) resizePool(machine, size, Number(wanted));
    generatePoolFiles(machine);
  });
}

/** Fills the pools at boot. Each `hugepages=N` counts pages of the size that was named last. */
export function allocateBootHugePages(machine: Machine, { args }: BootEntry): void {
  pools.delete(machine);
  generatePoolFiles(machine);
  let size: PageSize | undefined = '2Mi';
  for (const [name, value = ''] of args.map((arg) => arg.split('='))) {
    if (name === 'hugepagesz' || name === 'default_hugepagesz') size = parsePageSize(value);
    else if (name === 'hugepages' && size !== undefined && /^\d+$/.test(value))
      resizePool(machine, size, Number(value));
  }
}

function parsePageSize(text: string): PageSize | undefined {
  if (/^(1G|1024M|1048576K)/i.test(text)) return '1Gi';
  return /^(2M|2048K)/i.test(text) ? '2Mi' : undefined;
}

/** Returns the last lines of /proc/meminfo. All but `Hugetlb` describe the pages of 2 MiB. */
export function hugePageLines(machine: Machine): string {
  const pages = hugePagesOf(machine);
  const line = (name: string, value: number, unit = '') =>
    `${`${name}:`.padEnd(16)}${String(value).padStart(8)}${unit}\n`;
  return (
    line('HugePages_Total', pages['2Mi']) +
    line('HugePages_Free', pages['2Mi']) +
    line('HugePages_Rsvd', 0) +
    line('HugePages_Surp', 0) +
    line('Hugepagesize', 2048, ' kB') +
    line('Hugetlb', hugePageBytes(pages) / 1024, ' kB')
  );
}
