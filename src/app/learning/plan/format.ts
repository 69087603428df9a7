/** Formats a plan's dates and points in the page's language. */
import { i18n } from '../../locales/i18n.svelte.ts';
import { type Day, daysBetween } from '../daily/days.ts';
import { messages } from './messages.ts';
import { dueOf, type PlacedTask } from './schedule.ts';

/** Names the year only if it is not that of `today`. */
export const formatDay = (day: Day, today: Day): string =>
  new Date(day).toLocaleDateString(i18n.tag, {
    timeZone: 'UTC',
    weekday: 'short',
    month: 'short',
    day: 'numeric',
    ...(day.slice(0, 4) !== today.slice(0, 4) && { year: 'numeric' }),
  });

export const formatDue = (day: Day, today: Day): string =>
  messages.current.due(formatDay(day, today), daysBetween(today, day));

export const formatTime = (at: string): string =>
  new Date(at).toLocaleString(i18n.tag, { dateStyle: 'medium', timeStyle: 'short' });

export const roundPoints = (points: number): number => Math.round(100 * points) / 100;

/** Returns when a task is due, or that it is optional. */
export function formatDemand(placed: PlacedTask, today: Day): string | undefined {
  const due = dueOf(placed);
  return placed.task.points === 0 ? messages.current.optional : due && formatDue(due, today);
}
