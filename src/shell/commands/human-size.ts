/** Human-readable sizes, for `-h`. */
const units = ['K', 'M', 'G', 'T'];

/** Formats KiB as coreutils does: rounded up, with one decimal below ten. */
export function humanSizeGnu(kibibytes: number): string {
  let [size, unit] = [kibibytes, 0];
  while (size >= 1024) [size, unit] = [size / 1024, unit + 1];
  if (size === 0) return '0';
  const shown = size < 10 ? (Math.ceil(size * 10) / 10).toFixed(1) : String(Math.ceil(size));
  return `${shown}${units[unit] ?? 'P'}`;
}

/** Formats KiB as BusyBox does: always with one decimal. */
export function humanSizeBusybox(kibibytes: number): string {
  let [size, unit] = [kibibytes, 0];
  while (size >= 1024) [size, unit] = [size / 1024, unit + 1];
  return size === 0 ? '0' : `${size.toFixed(1)}${units[unit] ?? 'P'}`;
}
