/** dnf 4's formatting of names, sizes and tables, in 80 columns. */
import type { PackageOffer } from './lists.ts';
import { downloadMs } from './unpack.ts';

/** A fatal dnf error. */
export class DnfError extends Error {}

export const dnfWidth = 80;

/** Returns `NAME-VERSION.x86_64`. */
export const fullName = ({ name, version }: PackageOffer): string => `${name}-${version}.x86_64`;

/** Returns the name without the epoch, as file names and rpm have it. */
export const plainName = (one: PackageOffer): string => fullName(one).replace(/\d+:/, '');

/** Formats a size like `221 k` or `7.5 M`. */
export function formatDnfSize(kilobytes: number): string {
  if (kilobytes === 0) return '0  ';
  const [number, unit] = kilobytes < 1_000 ? [kilobytes, 'k'] : [kilobytes / 1_024, 'M'];
  return `${number.toFixed(number < 9.95 ? 1 : 0)} ${unit}`;
}

/** Formats the final progress line of a download. */
export function progressLine(title: string, kilobytes: number): string {
  const seconds = downloadMs(kilobytes) / 1_000;
  const figures =
    ` ${formatDnfSize(kilobytes / seconds).padStart(5)}B/s | ${formatDnfSize(kilobytes).padStart(5)}B` +
    `     00:${String(Math.floor(seconds)).padStart(2, '0')}    `;
  const room = dnfWidth - figures.length;
  return `${title.slice(0, room).padEnd(room)}${figures}\n`;
}

/** Returns a row formatter whose columns fit all `rows` and share the remaining width. */
export function rowFormatter(
  rows: readonly (readonly string[])[],
): (row: readonly string[]) => string {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  const spare = dnfWidth - widths.reduce((a, b) => a + b, 0);
  const gap = ' '.repeat(Math.max(1, Math.floor(spare / (widths.length - 1))));
  return (row) =>
    `${row
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join(gap)
      .trimEnd()}\n`;
}
