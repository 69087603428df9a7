/** Dates as servers write them into their logs and headers. */
import { civilTime, twoDigits, monthNames, parseTime, weekdayNames } from '../kernel/calendar.ts';
import type { Process } from '../host/index.ts';
import { localZoneOf } from '../host/processes/local-time.ts';

/** Returns the time on a process's local clock, for the formats that name no zone. */
export const localClock = (process: Process): number =>
  process.site.clock + localZoneOf(process).minutes * 60_000;

/** Returns a process's offset from UTC, such as `+08:00`. */
export const zoneSuffix = (process: Process): string => offsetText(localZoneOf(process).minutes);

const offsetText = (minutes: number): string =>
  (minutes < 0 ? '-' : '+') + timeOf(Math.abs(minutes) * 60_000).slice(0, 5);

const timeOf = (ms: number): string => {
  const { hour, minute, second } = civilTime(ms);
  return `${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}`;
};

/** `10/Oct/2025:13:55:36 +0000`: the common log format. */
export function commonLogTime(process: Process): string {
  const { minutes } = localZoneOf(process);
  const ms = process.site.clock + minutes * 60_000;
  const { year, month, day } = civilTime(ms);
  return `${twoDigits(day)}/${monthNames[month - 1]}/${year}:${timeOf(ms)} ${offsetText(minutes).replace(':', '')}`;
}

/** `2025/10/10 13:55:36`: nginx's error log, and Go's. */
export function slashTime(ms: number): string {
  const { year, month, day } = civilTime(ms);
  return `${year}/${twoDigits(month)}/${twoDigits(day)} ${timeOf(ms)}`;
}

/** `Fri, 10 Oct 2025 13:55:36 GMT`: HTTP's. */
export function httpTime(ms: number): string {
  const { year, month, day, weekday } = civilTime(ms);
  return `${weekdayNames[weekday]}, ${twoDigits(day)} ${monthNames[month - 1]} ${year} ${timeOf(ms)} GMT`;
}

/** Parses the format of `httpTime`. */
export function parseHttpTime(text: string): number | undefined {
  const [, day, name, year, time] = /^\w+, (\d\d) (\w+) (\d{4}) (\S+) GMT$/.exec(text) ?? [];
  const month = monthNames.findIndex((one) => one === name) + 1;
  return month === 0 ? undefined : parseTime(`${year}-${twoDigits(month)}-${day}T${time}Z`);
}

/** `10 Oct 2025 13:55:36.123`: redis'. */
export function dayFirstTime(ms: number): string {
  const { year, month, day } = civilTime(ms);
  const millis = String(Math.floor(ms) % 1000).padStart(3, '0');
  return `${twoDigits(day)} ${monthNames[month - 1]} ${year} ${timeOf(ms)}.${millis}`;
}

/** `Fri Oct 10 13:55:36.123456 2025`: Apache's error log. */
export function apacheTime(ms: number): string {
  const { year, month, day, weekday } = civilTime(ms);
  const micros = String((Math.floor(ms) % 1000) * 1000).padStart(6, '0');
  return `${weekdayNames[weekday]} ${monthNames[month - 1]} ${twoDigits(day)} ${timeOf(ms)}.${micros} ${year}`;
}
