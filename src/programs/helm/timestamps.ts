/** The formats in which Helm stores and prints times. The simulated machines use UTC. */
import {
  civilTime,
  formatMicroTime,
  formatTime,
  monthNames,
  parseTime,
  weekdayNames,
} from '../../kernel/calendar.ts';

/** Formats as Go's RFC3339Nano: `2026-01-02T03:04:05.25Z`. */
export const timestamp = (epochMs: number): string =>
  formatMicroTime(epochMs).replace(/\.?0*Z$/, 'Z');

/** The time of a field that was never set. */
export const zeroTime = '0001-01-01T00:00:00Z';

/** Formats a timestamp as Go's ANSIC: `Fri Jan  2 03:04:05 2026`. */
export function ansicTime(text = zeroTime): string {
  const epochMs = parseTime(text);
  if (epochMs === undefined || text === zeroTime) return 'Mon Jan  1 00:00:00 0001';
  const { weekday, month, day, year } = civilTime(epochMs);
  const date = `${weekdayNames[weekday]} ${monthNames[month - 1]} ${String(day).padStart(2)}`;
  return `${date} ${formatTime(epochMs).slice(11, 19)} ${year}`;
}

/** Formats a timestamp as Go's `Time.String`: `2026-01-02 03:04:05.25 +0000 UTC`. */
export function longTime(text: string): string {
  const seconds = formatTime(parseTime(text) ?? 0).slice(0, 19);
  return `${seconds.replace('T', ' ')}${/\.\d+/.exec(text)?.[0] ?? ''} +0000 UTC`;
}
