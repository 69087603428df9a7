/** Swap: /proc/swaps lists the active areas, and /etc/fstab those that are enabled at boot. */
import type { Files } from '../files/files.ts';

export const swapsPath = '/proc/swaps';
const head = 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n';
/** The default size, about what both distributions' installers create on such a machine. */
const kibibytes = 4_194_300;

export interface Swap {
  readonly path: string;
  readonly type: 'file' | 'partition';
  readonly kibibytes: number;
  readonly priority: number;
}

/** Returns the active swap areas. */
export const swapsOf = (files: Files): readonly Swap[] =>
  (files.read(swapsPath) ?? '')
    .split('\n')
    .slice(1)
    .filter(Boolean)
    .map((line) => {
      const [path = '', type, size, , priority] = line.split(/\s+/);
      return {
        path,
        type: type === 'file' ? 'file' : 'partition',
        kibibytes: Number(size),
        priority: Number(priority),
      };
    });

/** Returns the total size of the active swap areas. */
export const swapBytesOf = (files: Files): number =>
  swapsOf(files).reduce((sum, swap) => sum + swap.kibibytes * 1024, 0);

/** The devices and files that /etc/fstab names as swap. */
export const swapsInFstab = (files: Files): readonly string[] =>
  (files.read('/etc/fstab') ?? '')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(
      ([device = '', , type, options]) =>
        !device.startsWith('#') && type === 'swap' && !options?.includes('noauto'),
    )
    .map(([device = '']) => device);

export function writeSwaps(files: Files, swaps: readonly Swap[]): void {
  const lines = swaps.map(
    ({ path, type, kibibytes: size, priority }) =>
      `${path.padEnd(39)} ${type}\t${type === 'file' ? '\t' : ''}${size}\t\t0\t\t${priority}\n`,
  );
  files.write(swapsPath, head + lines.join(''));
}

/** Enables a swap area. */
export function addSwap(files: Files, path: string): void {
  const swaps = swapsOf(files);
  if (swaps.some((swap) => swap.path === path)) return;
  const type = path.startsWith('/dev/') ? 'partition' : 'file';
  const made = /^swap area of (\d+)/.exec(files.read(path) ?? '')?.[1];
  const size = made === undefined ? kibibytes : Math.floor(Number(made) / 1024);
  writeSwaps(files, [...swaps, { path, type, kibibytes: size, priority: -2 - swaps.length }]);
}
