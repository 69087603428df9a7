/**
 * The date strings of GNU's `date -d` and `touch -d`: a day, a time, a zone, a weekday and relative
 * items such as `2 months ago`, in any order.
 */
import { utc, type ZoneOffset } from '../../host/processes/local-time.ts';
import { civilTime, daysSince1970 } from '../../kernel/calendar.ts';
import { anyWordOf, type LanguageSubset, wordsOf } from '../../lib/language-subset.ts';

export const dateStrings: LanguageSubset = {
  language: 'date -d',
  literals: /"[^"]*"/g,
  lacking: new RegExp(
    String.raw`^\s*TZ=|\(.*\)|\b(?:\d{5,7}|\d{9,})\b(?!\s*[a-z])|\d\.\d+\s*sec|\d-[a-z]{3}-\d|\b[a-z]{3}-\d+-\d|(?<=\d\s?)[a-ik-y]\s*$|${anyWordOf(
      'a[ds]t ak[ds]t art br?st brt cat clst clt dst eat ee?s?t gst ha[ds]t hst ist kst mes?[tz] ms[dk] n[ds]t nz[ds]t sast sgt sst wat wes?t',
    )}`,
    'i',
  ),
};

const dayMs = 86_400_000;
const months = wordsOf(
  'january february march april may june july august september october november december',
);
const weekdays = wordsOf('sunday monday tuesday wednesday thursday friday saturday');
/** The numbers from -1. `second` is a unit, and so not one of them. */
const ordinals = wordsOf(
  'last this next - third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth',
);
const zoneHours: Readonly<Record<string, number>> = {
  ...{ z: 0, ut: 0, utc: 0, gmt: 0, cet: 1, cest: 2, jst: 9 },
  ...{ est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7 },
};

interface Shift {
  months: number;
  days: number;
  ms: number;
}

const units: Readonly<Record<string, readonly [field: keyof Shift, size: number]>> = {
  year: ['months', 12],
  month: ['months', 1],
  fortnight: ['days', 14],
  week: ['days', 7],
  day: ['days', 1],
  hour: ['ms', 3_600_000],
  minute: ['ms', 60_000],
  min: ['ms', 60_000],
  second: ['ms', 1_000],
  sec: ['ms', 1_000],
};

interface DateItems {
  day?: { year: number | undefined; month: number; day: number };
  timeMs?: number;
  zoneMinutes?: number;
  weekday?: { day: number; ordinal: number };
  shift?: Shift;
}

const nameIn = (names: readonly string[], others: string): string =>
  `(${names.map((name) => `${name}|${name.slice(0, 3)}`).join('|')}|${others})(?![a-z])\\.?`;
const indexIn = (names: readonly string[], name = ''): number =>
  names.findIndex((one) => one.startsWith(name.slice(0, 3)));
const month = nameIn(months, 'sept');
const ordinal = `first|${ordinals.filter((word) => word !== '-').join('|')}`;
const unit = `(${Object.keys(units).join('|')})s?(?![a-z])`;
/** A number is a year unless a time or a unit follows it. */
const year = String.raw`(\d{4})(?![\d:]| *${unit.replace('(', '(?:')})`;
const offset = String.raw`([-+]) *(\d\d?):?(\d\d)?(?!\d)`;

const countOf = (text = 'next'): number =>
  /\d/.test(text)
    ? Number(text.replaceAll(' ', ''))
    : text === 'first'
      ? 1
      : ordinals.indexOf(text) - 1;

type Groups = readonly (string | undefined)[];
/** Returns the items for a rule's groups. */
type Rule = readonly [source: string, read: (groups: Groups) => DateItems];

function dayOf(yearText: string | undefined, monthNumber: number, day = ''): DateItems {
  const given = yearText === undefined ? undefined : Number(yearText);
  const century = given === undefined || yearText?.length !== 2 ? 0 : given < 69 ? 2000 : 1900;
  return {
    day: {
      year: given === undefined ? given : given + century,
      month: monthNumber,
      day: Number(day),
    },
  };
}

/** An invalid time is NaN. */
function timeOf([hour, minute = '0', second = '0', half]: Groups): DateItems {
  const [h, m, s] = [Number(hour), Number(minute), Number(second)];
  const isValid = (half === undefined ? h < 24 : h >= 1 && h <= 12) && m < 60 && s < 60;
  const hours = half === undefined ? h : (h % 12) + (half === 'p' ? 12 : 0);
  return { timeMs: isValid ? Math.round(((hours * 60 + m) * 60 + s) * 1000) : NaN };
}

const minutesOf = ([sign, hours = '0', minutes = '0']: Groups): number =>
  (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));

const shiftOf = (field: keyof Shift, amount: number): DateItems => ({
  shift: { months: 0, days: 0, ms: 0, [field]: amount },
});

/** The first rule that matches reads the next item. */
const rules: readonly Rule[] = [
  [String.raw`(\d+)-(\d\d?)-(\d\d?)(?:t(?=\d))?`, ([y, m, d]) => dayOf(y, Number(m), d)],
  [String.raw`(\d{4})/(\d\d?)/(\d\d?)`, ([y, m, d]) => dayOf(y, Number(m), d)],
  [String.raw`(\d\d?)/(\d\d?)(?:/(\d+))?`, ([m, d, y]) => dayOf(y, Number(m), d)],
  [String.raw`(\d\d?)(?::(\d\d?)(?::(\d\d?))?)? *([ap])\.?m\.?(?![a-z])`, timeOf],
  // A signed number after a time is its zone, even if a unit follows.
  [
    String.raw`(\d\d?):(\d\d?)(?::(\d\d?(?:\.\d+)?))?(?: *${offset})?`,
    (groups) => ({
      ...timeOf(groups.slice(0, 3)),
      ...(groups[3] !== undefined && { zoneMinutes: minutesOf(groups.slice(3)) }),
    }),
  ],
  [
    String.raw`(?:([-+]? *\d+|${ordinal}) *)?${unit}( +ago| +hence)?`,
    ([count, name = '', direction]) => {
      const [field, size] = units[name] ?? ['ms', 0];
      return shiftOf(field, countOf(count) * size * (direction?.endsWith('ago') ? -1 : 1));
    },
  ],
  [
    '(yesterday|today|now|tomorrow)(?![a-z])',
    ([word]) => shiftOf('days', word === 'yesterday' ? -1 : Number(word === 'tomorrow')),
  ],
  [String.raw`(\d\d?) *${month}(?: *${year})?`, ([d, m, y]) => dayOf(y, indexIn(months, m) + 1, d)],
  [
    String.raw`${month} *(\d\d?)(?![\d:])(?:, *${year})?`,
    ([m, d, y]) => dayOf(y, indexIn(months, m) + 1, d),
  ],
  [
    `(?:(${ordinal}|\\d+) *)?${nameIn(weekdays, 'tues|wednes|thurs|thur')},?`,
    ([count = 'this', name]) => ({
      weekday: { day: indexIn(weekdays, name), ordinal: countOf(count) },
    }),
  ],
  [
    `(${Object.keys(zoneHours).join('|')})(?![a-z])(?: *${offset}(?! *${unit}))?`,
    ([name = '', ...rest]) => ({ zoneMinutes: (zoneHours[name] ?? 0) * 60 + minutesOf(rest) }),
  ],
  [String.raw`(\d{4})(\d\d)(\d\d)(?!\d)`, ([y, m, d]) => dayOf(y, Number(m), d)],
];

const patterns = rules.map(([source, read]) => [new RegExp(`^${source}`), read] as const);

/** Reads all items. Returns undefined for an unknown word, or a second day, time, zone or weekday. */
function readItems(text: string): DateItems | undefined {
  const items: DateItems = {};
  for (let rest = text; rest !== '';) {
    const [pattern, read] = patterns.find(([one]) => one.test(rest)) ?? [/^\d{1,4}(?!\d)/];
    const [whole, ...groups] = pattern.exec(rest) ?? [];
    if (whole === undefined) return undefined;
    rest = rest.slice(whole.length).trimStart();
    // A bare number is the year, if the day has none. Otherwise it is an hour, or HHMM.
    if (read === undefined && items.day && items.day.year === undefined && whole.length > 2) {
      items.day.year = Number(whole);
      continue;
    }
    const { shift, ...others } =
      read?.(groups) ?? timeOf(whole.length > 2 ? [whole.slice(0, -2), whole.slice(-2)] : [whole]);
    if (Object.keys(others).some((key) => key in items)) return undefined;
    Object.assign(items, others);
    if (shift === undefined) continue;
    const sum = (items.shift ??= { months: 0, days: 0, ms: 0 });
    for (const field of ['months', 'days', 'ms'] as const) sum[field] += shift[field];
  }
  return items;
}

/** Returns the days since 1970. A month or a day beyond its range counts on. */
const daysAt = (fullYear: number, monthNumber: number, day: number): number =>
  daysSince1970(
    fullYear + Math.floor((monthNumber - 1) / 12),
    ((((monthNumber - 1) % 12) + 12) % 12) + 1,
    1,
  ) +
  day -
  1;

/** The times that the date formats can print: the years 0 to 9999. */
const isInRange = (ms: number): boolean => ms >= -62_167_219_200_000 && ms < 253_402_300_800_000;

/** Parses a date string as `date -d` does. Returns undefined if it is invalid. */
export function parseDateString(
  text: string,
  now: number,
  zoneAt: (ms: number) => ZoneOffset = () => utc,
): number | undefined {
  const words = text.trim().toLowerCase().replaceAll(/\s+/g, ' ');
  if (/^@-?\d+(\.\d+)?$/.test(words)) return Math.floor(Number(words.slice(1)) * 1000);
  const items = words.length > 1000 ? undefined : readItems(words);
  if (items === undefined) return undefined;
  const local = now + zoneAt(now).minutes * 60_000;
  const today = civilTime(local);
  const { year: fullYear = today.year, month: monthNumber, day } = items.day ?? today;
  let days = daysAt(fullYear, monthNumber, day);
  const start = civilTime(days * dayMs);
  if (start.month !== monthNumber || start.day !== day) return undefined;
  const { weekday, shift } = items;
  if (weekday !== undefined && items.day === undefined) {
    const ahead = (weekday.day - start.weekday + 7) % 7;
    days += ahead + 7 * (weekday.ordinal - Number(weekday.ordinal > 0 && ahead > 0));
  }
  const base = civilTime(days * dayMs);
  days = daysAt(base.year, base.month + (shift?.months ?? 0), base.day + (shift?.days ?? 0));
  // Only relative items alone keep the time of day.
  const keepsTime = shift !== undefined && items.day === undefined && weekday === undefined;
  const wall = days * dayMs + (items.timeMs ?? (keepsTime ? local % dayMs : 0));
  if (!isInRange(wall)) return undefined;
  const zoneMinutes = items.zoneMinutes ?? zoneAt(wall - zoneAt(wall).minutes * 60_000).minutes;
  const time = wall - zoneMinutes * 60_000 + (shift?.ms ?? 0);
  return isInRange(time) ? time : undefined;
}
