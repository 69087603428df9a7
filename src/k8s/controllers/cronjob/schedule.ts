/**
 * Cron schedules, and their next activation time. Follows robfig/cron v3 (spec.go,
 * constantdelay.go), which upstream uses.
 */
import { type CronFields, parseCron } from '../../../api/cron.ts';
import { offsetAt, type TimeZone } from '../../../lib/time-zones.ts';
import { civilTime } from '../../../kernel/calendar.ts';

export interface Schedule {
  /** Returns the next activation after a time, in ms since 1970, or undefined if there is none. */
  next(afterMs: number): number | undefined;
}

/** Returns the schedule, or an error message. */
export function parseSchedule(text: string, zone: TimeZone): Schedule | string {
  const parsed = parseCron(text);
  if (typeof parsed === 'string') return parsed;
  if ('everyMs' in parsed) {
    return { next: (after) => Math.floor(after / 1_000) * 1_000 + parsed.everyMs };
  }
  return { next: (after) => nextOf(parsed, zone, after) };
}

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const searchLimitMs = 5 * 366 * dayMs;

/** Advances by days, hours and minutes in the zone's local time until all fields match. */
function nextOf(fields: CronFields, zone: TimeZone, after: number): number | undefined {
  let at = Math.floor(after / minuteMs) * minuteMs + minuteMs;
  const localOf = (epochMs: number) => epochMs + offsetAt(zone, epochMs) * minuteMs;
  while (at - after < searchLimitMs) {
    const local = localOf(at);
    const time = civilTime(local);
    if (!fields.month.values.has(time.month) || !hasDay(fields, time)) {
      at = midnight(at + dayMs - (((local % dayMs) + dayMs) % dayMs), localOf);
    } else if (!fields.hour.values.has(time.hour)) {
      at += hourMs - time.minute * minuteMs;
    } else if (!fields.minute.values.has(time.minute)) {
      at += minuteMs;
    } else return at;
  }
  return undefined;
}

/** Corrects for a day that is an hour longer or shorter because of daylight saving time. */
function midnight(at: number, localOf: (epochMs: number) => number): number {
  const { hour } = civilTime(localOf(at));
  if (hour === 1) return at - hourMs;
  return hour === 23 ? at + hourMs : at;
}

/** If either day field is a star, both must match; otherwise one is enough. */
function hasDay(
  { day, weekday }: CronFields,
  time: { readonly day: number; readonly weekday: number },
): boolean {
  const [isDay, isWeekday] = [day.values.has(time.day), weekday.values.has(time.weekday)];
  return day.isStar || weekday.isStar ? isDay && isWeekday : isDay || isWeekday;
}
