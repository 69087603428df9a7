/** Dates as servers write them into their logs and headers; all in UTC. */
import { civilTime, twoDigits, monthNames, weekdayNames } from '../kernel/calendar.ts';

const timeOf = (ms: number): string => {
  const { hour, minute, second } = civilTime(ms);
  return `${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}`;
};

/** `10/Oct/2025:13:55:36 +0000`: the common log format. */
export function commonLogTime(ms: number): string {
  const { year, month, day } = civilTime(ms);
  return `${twoDigits(day)}/${monthNames[month - 1]}/${year}:${timeOf(ms)} +0000`;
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
