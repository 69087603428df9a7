/**
 * Finds the start of a CronJob that is due, and the next one. The rules are those of
 * pkg/controller/cronjob/utils.go.
 */
import type { CronJob } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { timeZone } from '../../../lib/time-zones.ts';
import { type ObjectEvent, objectEvent } from '../../client/index.ts';
import { isTerminating } from '../owner.ts';
import { parseSchedule, type Schedule } from './schedule.ts';

export interface Timetable {
  readonly warnings: readonly ObjectEvent[];
  /** The scheduled time for which a Job should start now. */
  readonly dueAt?: number | undefined;
  /** Returns the next scheduled time, given that of the Job that starts now, if one does. */
  readonly nextAt?: (startedAt: number | undefined) => number | undefined;
}

/** The scheduled times that have passed: the latest, and an estimate of their number. */
interface Backlog {
  readonly at: number;
  readonly count: number;
}

const maxMissedStarts = 100;
const maxPeriodMs = 1830 * 86_400_000;
const stopped: Timetable = { warnings: [] };

export function timetableOf(cron: CronJob, nowMs: number): Timetable {
  const {
    schedule: text,
    timeZone: zoneName = 'UTC',
    suspend,
    startingDeadlineSeconds = Infinity,
  } = cron.spec;
  const warn = (reason: string, message: string): Timetable => ({
    warnings: [objectEvent(cron, 'Warning', reason, message)],
  });
  if (isTerminating(cron)) return stopped;
  const zone = timeZone(zoneName);
  if (zone === undefined)
    return warn(
      'UnknownTimeZone',
      `invalid timeZone: ${goQuote(zoneName)}: unknown time zone ${zoneName}`,
    );
  if (suspend) return stopped;
  const schedule = parseSchedule(text, zone);
  if (typeof schedule === 'string')
    return warn('UnparseableSchedule', `unparseable schedule: ${goQuote(text)} : ${schedule}`);
  const lastAt =
    parseTime(cron.status?.lastScheduleTime ?? cron.metadata.creationTimestamp) ?? nowMs;
  if (schedule.next(lastAt) === undefined)
    return warn(
      'InvalidSchedule',
      `invalid schedule: ${text} : time difference between two schedules is less than 1 second`,
    );

  const due = backlogOf(schedule, Math.max(lastAt, nowMs - startingDeadlineSeconds * 1000), nowMs);
  return {
    warnings: due && due.count > maxMissedStarts ? [tooManyMissed(cron, due)] : [],
    dueAt: due?.at,
    nextAt: (since = lastAt) => schedule.next(backlogOf(schedule, since, nowMs)?.at ?? since),
  };
}

const tooManyMissed = (cron: CronJob, { count }: Backlog): ObjectEvent =>
  objectEvent(
    cron,
    'Warning',
    'TooManyMissedTimes',
    `too many missed start times: ${count}. Set or decrease .spec.startingDeadlineSeconds or check clock skew`,
  );

/**
 * Returns the backlog since a time, if there is one. A long backlog is searched only in its last
 * four periods, so the latest time of an uneven schedule may be missed.
 */
export function backlogOf(schedule: Schedule, sinceMs: number, nowMs: number): Backlog | undefined {
  const after = (time: number): number => schedule.next(time) ?? Infinity;
  let at = after(sinceMs);
  if (at > nowMs) return undefined;
  const periodMs = after(at) - at;
  const count = Math.floor((nowMs - at) / periodMs) + 1;
  const searchFrom = count > 8 ? nowMs - 4 * Math.min(periodMs, maxPeriodMs) : at;
  for (let time = after(searchFrom); time <= nowMs; time = after(time)) at = time;
  return { at, count };
}
