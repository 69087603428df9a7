/** Sprig's functions for dates and durations. The local time zone is UTC. */
import { civilTime, daysSince1970, monthNames, twoDigits } from '../../../kernel/calendar.ts';
import { fail, fn } from '../../../lib/go-template/function.ts';
import {
  type FunctionTable,
  GoInt,
  GoStruct,
  type Value,
  integerOf,
} from '../../../lib/go-template/value.ts';
import { formatGoDuration, goDurationProblem, parseGoDuration } from '../../../lib/go/duration.ts';
import { goQuote } from '../../../lib/go/text.ts';

const months =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
const weekdays = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const dayMs = 86_400_000;
/** Go's zero time: 1 January of the year 1. */
const zeroTime = -62_135_596_800_000;

/** The parts of Go's reference time, `Mon Jan 2 15:04:05 MST 2006`, in a layout. */
const layoutParts =
  /January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|_2(?!006)|[-Z]07(?::?00)?|[.,](?:0+|9+)(?!\d)|0[1-6]|15|[1-5]|PM|pm/g;

/** Like Go's Time.Format. */
export function formatLayout(layout: string, ms: number): string {
  const { year, month, day, hour, minute, second, weekday } = civilTime(ms);
  const [monthName = '', dayName = ''] = [months[month - 1], weekdays[weekday]];
  const numbers = [month, day, hour % 12 || 12, minute, second, year % 100];
  const names: Record<string, string> = {
    January: monthName,
    Jan: monthName.slice(0, 3),
    Monday: dayName,
    Mon: dayName.slice(0, 3),
    MST: 'UTC',
    '2006': String(year).padStart(4, '0'),
    _2: String(day).padStart(2),
    '15': twoDigits(hour),
    PM: hour < 12 ? 'AM' : 'PM',
    pm: hour < 12 ? 'am' : 'pm',
  };
  return layout.replace(layoutParts, (part) => {
    if (Object.hasOwn(names, part)) return names[part] ?? '';
    if (part.includes('07')) return part.startsWith('Z') ? 'Z' : `+00${part.slice(3)}`;
    if (/^[.,]/.test(part)) {
      const digits = String(((ms % 1000) + 1000) % 1000)
        .padStart(3, '0')
        .padEnd(part.length, '0');
      const fraction = part.charAt(0) + digits.slice(0, part.length - 1);
      return part.endsWith('9') ? fraction.replace(/[.,]?0*$/, '') : fraction;
    }
    return String(numbers[Number(part) - 1]).padStart(part.length, '0');
  });
}

/** Like Go's time.Parse. Returns undefined if the text does not fit the layout. */
function parseLayout(layout: string, text: string): number | undefined {
  const parts = layout.match(layoutParts) ?? [];
  const literals = layout.split(layoutParts);
  const found: Record<string, string> = {};
  let rest = text;
  for (const [i, literal] of literals.entries()) {
    if (!rest.startsWith(literal)) return undefined;
    rest = rest.slice(literal.length);
    const part = parts[i];
    if (part === undefined) break;
    const [field, pattern] = fieldOfPart(part);
    const value = pattern.exec(rest)?.[0];
    if (value === undefined) return undefined;
    found[field] = value;
    rest = rest.slice(value.length);
  }
  return rest === '' ? timeOfFields(found) : undefined;
}

/** Returns the field that a layout's part sets, named as in the reference time, and its syntax. */
function fieldOfPart(part: string): [string, RegExp] {
  if (part.includes('07')) return ['zone', /^(Z|[-+]\d\d(:?\d\d)?)/];
  if (/^[.,]/.test(part)) return ['fraction', /^([.,]\d+)?/];
  if (/^[A-Za-z]/.test(part)) return [part.slice(0, 3).toLowerCase(), /^[A-Za-z]+/];
  if (part === '2006') return [part, /^\d{4}/];
  return [part === '15' ? '3' : part.slice(-1), part.startsWith('0') ? /^\d\d/ : /^ ?\d\d?/];
}

function timeOfFields(found: Readonly<Record<string, string>>): number | undefined {
  const number = (field: string, fallback = 0) => Number(found[field] ?? fallback);
  const { jan, pm, zone = 'Z', fraction = '' } = found;
  const shortYear = number('6') + (number('6') < 69 ? 2000 : 1900);
  const year = found['6'] === undefined ? number('2006') : shortYear;
  const month = jan === undefined ? number('1', 1) : monthNames.indexOf(jan.slice(0, 3)) + 1;
  const hour = pm === undefined ? number('3') : (number('3') % 12) + (/p/i.test(pm) ? 12 : 0);
  const midnight = daysSince1970(year, month, number('2', 1)) * dayMs;
  if (civilTime(midnight).month !== month || hour > 23 || Math.max(number('4'), number('5')) > 59)
    return undefined;
  const [, sign = '', hours = 0, minutes = 0] = /([-+])(\d\d):?(\d\d)?/.exec(zone) ?? [];
  const offset = Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes));
  const seconds = (hour * 60 + number('4') - offset) * 60 + number('5');
  return midnight + seconds * 1000 + Number(fraction.slice(1, 4).padEnd(3, '0'));
}

const msOf = (time: GoStruct): number => Number(time.fields['ms']);

function timeStruct(ms: number): GoStruct {
  const text = formatLayout('2006-01-02 15:04:05.999 -0700 MST', ms);
  const field = (name: keyof ReturnType<typeof civilTime>) =>
    fn('', () => new GoInt(civilTime(ms)[name]));
  const methods = {
    Format: fn('s', (layout) => formatLayout(layout, ms)),
    String: fn('', () => text),
    UTC: fn('', () => timeStruct(ms)),
    Unix: fn('', () => BigInt(Math.floor(ms / 1000))),
    UnixMilli: fn('', () => BigInt(ms)),
    UnixNano: fn('', () => BigInt(ms) * 1_000_000n),
    Year: field('year'),
    Month: fn('', () => formatLayout('January', ms)),
    Day: field('day'),
    Hour: field('hour'),
    Minute: field('minute'),
    Second: field('second'),
    Weekday: fn('', () => formatLayout('Monday', ms)),
    Before: fn('t', (other) => ms < msOf(other)),
    After: fn('t', (other) => ms > msOf(other)),
  };
  const json = formatLayout('2006-01-02T15:04:05.999Z07:00', ms);
  return new GoStruct({ name: 'time.Time', methods }, { ms }, { text, json });
}

const units = { y: 365 * dayMs, mo: 30 * dayMs, d: dayMs, h: 3_600_000, m: 60_000, s: 1000 };

function roundDuration(ms: number): string {
  const [unit, size] = Object.entries(units).find(([, each]) => Math.abs(ms) > each) ?? [];
  return size === undefined ? '0s' : `${Math.floor(Math.abs(ms) / size)}${unit}`;
}

/** @param now the simulated time, in ms since 1970. */
export function dateFunctions(now: number): FunctionTable {
  /** A value that is neither a time nor seconds since 1970 stands for the present. */
  const timeOf = (value: Value): number => {
    if (value instanceof GoStruct && value.type.name === 'time.Time') return msOf(value);
    const seconds = integerOf(value);
    return seconds === undefined ? now : Number(seconds) * 1000;
  };
  const format = (layout: string, value: Value, zone = '') =>
    ['', 'UTC', 'Local', 'Etc/UTC'].includes(zone)
      ? formatLayout(layout, timeOf(value))
      : fail(`the time zone ${goQuote(zone)} is not simulated in Kubarium`);
  const dateInZone = fn('sas', format);
  const dateModify = fn('st', (change, time) =>
    timeStruct(msOf(time) + Math.round(parseGoDuration(change) ?? 0)),
  );
  const mustDateModify = fn('st', (change, time) =>
    timeStruct(msOf(time) + Math.round(parseGoDuration(change) ?? fail(goDurationProblem(change)))),
  );
  return {
    now: fn('', () => timeStruct(now)),
    date: fn('sa', format),
    dateInZone,
    date_in_zone: dateInZone,
    htmlDate: fn('a', (value) => format('2006-01-02', value)),
    htmlDateInZone: fn('as', (value, zone) => format('2006-01-02', value, zone)),
    dateModify,
    date_modify: dateModify,
    mustDateModify,
    must_date_modify: mustDateModify,
    toDate: fn('ss', (layout, text) => timeStruct(parseLayout(layout, text) ?? zeroTime)),
    mustToDate: fn('ss', (layout, text) =>
      timeStruct(
        parseLayout(layout, text) ??
          fail(`parsing time ${goQuote(text)} as ${goQuote(layout)}: cannot parse it`),
      ),
    ),
    unixEpoch: fn('t', (time) => String(Math.floor(msOf(time) / 1000))),
    ago: fn('a', (value) => formatGoDuration(Math.round((now - timeOf(value)) / 1000) * 1000)),
    duration: fn('a', (value) => {
      const isSeconds =
        typeof value === 'bigint' || (typeof value === 'string' && /^-?\d{1,18}$/.test(value));
      return formatGoDuration(isSeconds ? Number(value) * 1000 : 0);
    }),
    durationRound: fn('a', (value) => {
      if (typeof value === 'string') return roundDuration(parseGoDuration(value) ?? 0);
      return roundDuration(
        typeof value === 'bigint'
          ? Number(value) / 1e6
          : value instanceof GoStruct
            ? now - timeOf(value)
            : 0,
      );
    }),
  };
}
