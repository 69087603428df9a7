/**
 * Parses cron schedules, with the error messages of robfig/cron v3 (parser.go, ParseStandard),
 * which upstream uses.
 */
import { goDurationProblem, parseGoDuration } from '../lib/go/duration.ts';

/** The values that a field allows. */
export interface CronField {
  readonly values: ReadonlySet<number>;
  /** Whether the field is `*`. For one of the two day fields, the other then decides. */
  readonly isStar: boolean;
}

export interface CronFields {
  readonly minute: CronField;
  readonly hour: CronField;
  readonly day: CronField;
  readonly month: CronField;
  readonly weekday: CronField;
}

/** A schedule such as `@every 90s`, which repeats at a fixed interval from any start. */
export interface CronInterval {
  readonly everyMs: number;
}

interface Bounds {
  readonly low: number;
  readonly high: number;
  readonly names?: readonly string[];
}

const bounds: readonly Bounds[] = [
  { low: 0, high: 59 },
  { low: 0, high: 23 },
  { low: 1, high: 31 },
  {
    low: 1,
    high: 12,
    names: ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  },
  { low: 0, high: 6, names: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'] },
];

const descriptors: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

/** Parses a schedule. Returns an error message if it is invalid. */
export function parseCron(schedule: string): CronFields | CronInterval | string {
  const text = schedule.replace(/^(CRON_)?TZ=\S+\s*/, '');
  if (text.startsWith('@every ')) {
    const delay = text.slice('@every '.length);
    const ms = parseGoDuration(delay);
    if (ms === undefined) return `failed to parse duration ${text}: ${goDurationProblem(delay)}`;
    // Whole seconds, at least one.
    return { everyMs: Math.max(1, Math.floor(ms / 1_000)) * 1_000 };
  }
  const spec = text.startsWith('@') ? descriptors[text] : text;
  if (spec === undefined) return `unrecognized descriptor: ${text}`;
  const words = spec.split(/\s+/).filter((field) => field !== '');
  if (words.length !== 5) {
    return `expected exactly 5 fields, found ${words.length}: [${words.join(' ')}]`;
  }
  const fields: CronField[] = [];
  for (const [index, word] of words.entries()) {
    const field = parseField(word, bounds[index] as Bounds);
    if (typeof field === 'string') return field;
    fields.push(field);
  }
  const [minute, hour, day, month, weekday] = fields as [
    CronField,
    CronField,
    CronField,
    CronField,
    CronField,
  ];
  return { minute, hour, day, month, weekday };
}

function parseField(text: string, limits: Bounds): CronField | string {
  const values = new Set<number>();
  let isStar = false;
  for (const part of text.split(',').filter((one) => one !== '')) {
    const range = parseRange(part, limits);
    if (typeof range === 'string') return range;
    const { start, end, step, isAll } = range;
    if (isAll && step === 1) isStar = true;
    for (let value = start; value <= end; value += step) values.add(value);
  }
  return { values, isStar };
}

interface Range {
  readonly start: number;
  readonly end: number;
  readonly step: number;
  readonly isAll: boolean;
}

function parseRange(part: string, { low, high, names = [] }: Bounds): Range | string {
  const [range = '', step, ...more] = part.split('/');
  if (more.length > 0) return `too many slashes: ${part}`;
  const isAll = range === '*' || range === '?';
  const ends = isAll ? [`${low}`, `${high}`] : range.split('-');
  if (ends.length > 2) return `too many hyphens: ${part}`;
  const values: number[] = [];
  for (const end of ends) {
    const named = names.indexOf(end.toLowerCase());
    if (named >= 0) values.push(named + low);
    else if (/^\d+$/.test(end)) values.push(Number(end));
    else if (/^-\d+$/.test(end)) return `negative number (${end}) not allowed: ${end}`;
    else return `failed to parse int from ${end}: strconv.Atoi: parsing "${end}": invalid syntax`;
  }
  const [start = low, end = step === undefined ? start : high] = values;
  if (step !== undefined && !/^\d+$/.test(step)) {
    return `failed to parse int from ${step}: strconv.Atoi: parsing "${step}": invalid syntax`;
  }
  if (start < low) return `beginning of range (${start}) below minimum (${low}): ${part}`;
  if (end > high) return `end of range (${end}) above maximum (${high}): ${part}`;
  if (start > end) return `beginning of range (${start}) beyond end of range (${end}): ${part}`;
  if (step !== undefined && Number(step) === 0) {
    return `step of range should be a positive number: ${part}`;
  }
  return { start, end, step: Number(step ?? 1), isAll };
}
