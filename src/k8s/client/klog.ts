/**
 * Writes log lines to stderr as Kubernetes components do: severity, month and day, time, process
 * ID, source location and message. Upstream: k8s.io/klog/v2.
 */
import type { Process } from '../../host/index.ts';
import { civilTime, twoDigits } from '../../kernel/calendar.ts';

type Severity = 'I' | 'W' | 'E' | 'F';

/**
 * @param location such as `server.go:153`.
 * @param message already quoted, with its keys and values.
 */
// oxlint-disable-next-line max-params -- the parts of a line
export function klog(
  process: Process,
  severity: Severity,
  location: string,
  message: string,
): void {
  const { clock, now } = process.site;
  const pid = process.container === undefined ? process.pid : 1;
  // The clock counts whole milliseconds. The microseconds come from the simulated time's fraction.
  const micros = Math.floor((now - Math.floor(now)) * 1000);
  process.printError(`${klogHeader(severity, clock, pid, micros)} ${location}] ${message}\n`);
}

/**
 * Formats a line's header: `E1121 13:22:58.814950 10243`.
 * @param micros added to the milliseconds.
 */
// oxlint-disable-next-line max-params -- the parts of a line
export function klogHeader(severity: Severity, epochMs: number, pid: number, micros = 0): string {
  const { month, day, hour, minute, second } = civilTime(epochMs);
  const rest = (Math.floor(epochMs) % 1000) * 1000 + micros;
  const time = `${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}.${String(rest).padStart(6, '0')}`;
  return `${severity}${twoDigits(month)}${twoDigits(day)} ${time} ${String(pid).padStart(7)}`;
}
