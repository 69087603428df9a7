/** Times and sizes as systemctl and journalctl print them; all in UTC. */
import type { Files } from '../files/files.ts';
import { civilTime, twoDigits, monthNames, weekdayNames } from '../../kernel/calendar.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';

/** `Mon 2025-06-16 13:55:36 UTC`. */
export function statusTime(ms: number): string {
  const { year, month, day, hour, minute, second, weekday } = civilTime(ms);
  return (
    `${weekdayNames[weekday]} ${year}-${twoDigits(month)}-${twoDigits(day)} ` +
    `${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)} UTC`
  );
}

/** `Jun 16 13:55:36`. */
export function journalTime(ms: number): string {
  const { month, day, hour, minute, second } = civilTime(ms);
  return `${monthNames[month - 1]} ${twoDigits(day)} ${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}`;
}

/**
 * Formats a duration as `3s`, `1min 20s`, `2h 5min` or `3 days`, like format_timestamp_relative.
 */
export function relativeTime(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 60) return `${seconds}s`;
  if (seconds < 3_600) {
    return seconds < 600
      ? `${Math.floor(seconds / 60)}min ${seconds % 60}s`
      : `${Math.floor(seconds / 60)}min`;
  }
  if (seconds < 86_400)
    return `${Math.floor(seconds / 3_600)}h ${Math.floor(seconds / 60) % 60}min`;
  const whole = Math.floor(seconds / 86_400);
  return `${whole} day${whole === 1 ? '' : 's'}`;
}

/** Whether a unit's full name matches `kubelet`, `kubelet.service` or a pattern such as `kube*`. */
export function matchesUnit(fullName: string, pattern: string): boolean {
  const source = pattern
    .replaceAll(/[^\w*?-]/g, '\\$&')
    .replaceAll('?', '.')
    .replaceAll('*', '.*');
  return linearRegExp(`^${source}(\\.service)?$`).test(fullName);
}

/** Returns the output of `--version`. */
export const versionText = (files: Files): string =>
  `systemd ${files.stat('/etc/redhat-release') ? 252 : 255}\n`;
