/** Days of the learner's calendar. They have no time zone, so each is equally long. */

/** A date such as `2026-03-29`. */
export type Day = string;

const DAY_MS = 86_400_000;

const dayAt = (utcMs: number): Day => new Date(utcMs).toISOString().slice(0, 10);

export const localDay = (date = new Date()): Day =>
  dayAt(Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()));

export const addDays = (day: Day, count: number): Day => dayAt(Date.parse(day) + count * DAY_MS);

/** Returns a negative number if `to` is before `from`. */
export const daysBetween = (from: Day, to: Day): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS;

export const isDay = (value: unknown): value is Day =>
  typeof value === 'string' && /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));
