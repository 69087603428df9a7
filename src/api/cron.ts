/**
 * Parses cron schedules, with the error messages of robfig/cron v3,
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
    const duration = text.slice('@every '.length);
    const ms = parseGoDuration(duration);
    return ms === undefined
      ? `failed to parse duration ${text}: ${goDurationProblem(duration)}`
      : { everyMs: Math.max(1, Math.floor(ms / 1000)) * 1000 };
  }
  const expanded = text.startsWith('@') ? descriptors[text] : text;
  if (expanded === undefined) return `unrecognized descriptor: ${text}`;
  const words = expanded.match(/\S+/g) ?? [];
  if (words.length !== bounds.length)
    return `expected exactly 5 fields, found ${words.length}: [${words.join(' ')}]`;

  const fields = bounds.map((allowed, i) =>
    (words[i]?.match(/[^,]+/g) ?? []).map((part) => readPart(part, allowed)),
  );
  for (const part of fields.flat())
    for (const rule of partRules) {
      const problem = rule(part);
      if (problem !== false) return problem;
    }
  const [minute, hour, day, month, weekday] = fields.map(unionOf);
  return { minute, hour, day, month, weekday } as CronFields;
}

/** One of a field's comma-separated parts, before it is checked against `partRules`. */
interface Part {
  readonly text: string;
  readonly allowed: Bounds;
  readonly isWildcard: boolean;
  readonly from: number;
  readonly to: number;
  readonly step: number;
  /** The first word that is neither a number nor a name. */
  readonly badWord: string | undefined;
}

const partPattern = /^(?:[*?](?=\/|$)|([^-/]*)(?:-([^/]*))?)(?:\/(.*))?$/;

function readPart(text: string, allowed: Bounds): Part {
  const { low, high, names = [] } = allowed;
  const [, first, last, step] = partPattern.exec(text) ?? [];
  const [from, to] = [first, last].map((word) => {
    const index = names.indexOf(word?.toLowerCase() ?? '');
    return index < 0 ? word : String(low + index);
  });
  return {
    text,
    allowed,
    isWildcard: from === undefined,
    from: Number(from ?? low),
    to: Number(to ?? (step === undefined ? from : undefined) ?? high),
    step: Number(step ?? 1),
    badWord: [from, to, step].find((word) => word !== undefined && !/^\d+$/.test(word)),
  };
}

/** Each rule returns an error message, or false. The first error is reported. */
const partRules: readonly ((part: Part) => string | false)[] = [
  ({ text }) => /\/.*\//.test(text) && `too many slashes: ${text}`,
  ({ text }) => /^([^-/]*-){2}/.test(text) && `too many hyphens: ${text}`,
  ({ badWord }) =>
    badWord !== undefined &&
    `failed to parse int from ${badWord}: strconv.Atoi: parsing "${badWord}": invalid syntax`,
  ({ text, from, allowed: { low } }) =>
    from < low && `beginning of range (${from}) below minimum (${low}): ${text}`,
  ({ text, to, allowed: { high } }) =>
    to > high && `end of range (${to}) above maximum (${high}): ${text}`,
  ({ text, from, to }) =>
    from > to && `beginning of range (${from}) beyond end of range (${to}): ${text}`,
  ({ text, step }) => step === 0 && `step of range should be a positive number: ${text}`,
];

function unionOf(parts: readonly Part[]): CronField {
  const values = new Set<number>();
  for (const { from, to, step } of parts)
    for (let value = from; value <= to; value += step) values.add(value);
  return { values, isStar: parts.some(({ isWildcard, step }) => isWildcard && step === 1) };
}
