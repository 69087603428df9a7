/** Compares the values that have several spellings: images, quantities, paths and schedules. */
import { type CronField, parseCron } from '../../api/cron.ts';
import { compareQuantities, parseQuantity, quantityProblem } from '../../api/quantity.ts';
import { normalizePath } from '../../host/files/file-paths.ts';
import { normalizeReference } from '../../host/runtime/reference.ts';
import { startedWith } from '../../lib/corrections.ts';

/** Compares two values of the field `key`, which is inside the field `parent`. */
export type TextComparison = (a: string, b: string, key: string, parent: string) => boolean;

/** The fields that map resource names to quantities. */
const resourceLists = /^(?:requests|limits|capacity|hard|min|max|default|defaultRequest)$/;
const otherQuantities =
  /^(?:emptyDir\.sizeLimit|resourceFieldRef\.divisor|target\.(?:averageValue|value)|(?:overhead|podFixed|maxLimitRequestRatio)\..+)$/;
/** The fields with a file's path. In a URL's path, a final slash makes a difference. */
const filePaths = /\.(?:mountPath|subPath|workingDir)$|^(?:hostPath|local|nfs)\.path$/;

export const isSameImageOrQuantity: TextComparison = (a, b, key, parent) => {
  if (key === 'image') return (normalizeReference(a) ?? a) === normalizeReference(b);
  return resourceLists.test(parent) && isSameQuantity(a, b);
};

function isSameQuantity(a: string, b: string): boolean {
  return (
    (quantityProblem(a) ?? quantityProblem(b)) === undefined &&
    compareQuantities(parseQuantity(a), parseQuantity(b)) === 0
  );
}

const isSameFileOrSchedule: TextComparison = (a, b, key, parent) => {
  if (key === 'schedule' && parent === 'spec') return normalizeCron(a) === normalizeCron(b);
  if (filePaths.test(`${parent}.${key}`)) return cleanPath(a) === cleanPath(b);
  return isSameImageOrQuantity(a, b, key, parent);
};

const isSameMeaning: TextComparison = (a, b, key, parent) => {
  if (key === 'path' && parent === 'httpGet') return urlPath(a) === urlPath(b);
  if (otherQuantities.test(`${parent}.${key}`)) return isSameQuantity(a, b);
  if (key === 'terminationMessagePath') return cleanPath(a) === cleanPath(b);
  return isSameFileOrSchedule(a, b, key, parent);
};

/** Returns the comparison by meaning for a history's first revision. */
export const meaningAt = (startRevision: number): TextComparison =>
  startedWith({ startRevision }, 'moreSpellings') ? isSameMeaning : isSameFileOrSchedule;

/** Returns the path that the kubelet requests for a probe or a hook. */
export const urlPath = (path: string): string => (path.startsWith('/') ? path : `/${path}`);

/** Returns a path without `.`, `..`, and repeated or final slashes. A relative one stays relative. */
export function cleanPath(path: string): string {
  if (path.startsWith('/')) return normalizePath(path);
  return path.split('/').includes('..') ? path : normalizePath(`/${path}`).slice(1);
}

/** Returns one spelling for all schedules with the same times. An invalid one is returned as it is. */
export function normalizeCron(schedule: string): string {
  const cron = parseCron(schedule);
  if (typeof cron === 'string') return schedule;
  if ('everyMs' in cron) return `@every ${cron.everyMs / 1_000}s`;
  const days = [formatField(cron.day, 31), formatField(cron.weekday, 7)];
  // If neither day field is written as `*`, a day needs to match only one of them.
  const isDaily = !cron.day.isStar && !cron.weekday.isStar && days.includes('*');
  const [day, weekday] = isDaily ? ['*', '*'] : days;
  return [
    formatField(cron.minute, 60),
    formatField(cron.hour, 24),
    day,
    formatField(cron.month, 12),
    weekday,
  ].join(' ');
}

const formatField = ({ values }: CronField, count: number): string =>
  values.size === count ? '*' : [...values].toSorted((a, b) => a - b).join(',');
