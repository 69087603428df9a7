import { civilTime } from '../../kernel/calendar.ts';
import { utc, type TimeZone } from './time-zones.ts';

const days = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const months = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];
const two = (n: number) => String(n).padStart(2, '0');

/** Formats a time with the common strftime conversions. */
export function formatDate(epochMs: number, format: string, zone: TimeZone = utc): string {
  const t = civilTime(epochMs + zone.minutes * 60_000);
  const ahead = Math.abs(zone.minutes);
  const offset = [`${zone.minutes < 0 ? '-' : '+'}${two(Math.floor(ahead / 60))}`, two(ahead % 60)];
  const { weekday } = t;
  const values: Readonly<Record<string, string>> = {
    Y: String(t.year),
    m: two(t.month),
    d: two(t.day),
    e: String(t.day).padStart(2),
    H: two(t.hour),
    M: two(t.minute),
    S: two(t.second),
    a: (days[weekday] ?? '').slice(0, 3),
    A: days[weekday] ?? '',
    b: (months[t.month - 1] ?? '').slice(0, 3),
    B: months[t.month - 1] ?? '',
    s: String(Math.floor(epochMs / 1000)),
    Z: zone.name,
    z: offset.join(''),
    ':z': offset.join(':'),
    y: two(t.year % 100),
    I: two(t.hour % 12 || 12),
    p: t.hour < 12 ? 'AM' : 'PM',
    u: String(weekday || 7),
    w: String(weekday),
    D: `${two(t.month)}/${two(t.day)}/${two(t.year % 100)}`,
    R: `${two(t.hour)}:${two(t.minute)}`,
    '3N': String(epochMs % 1000).padStart(3, '0'),
    n: '\n',
    t: '\t',
    '%': '%',
    F: `${t.year}-${two(t.month)}-${two(t.day)}`,
    T: `${two(t.hour)}:${two(t.minute)}:${two(t.second)}`,
    N: String(epochMs % 1000).padStart(3, '0') + '000000',
  };
  return format.replaceAll(
    /%(-?)(:z|3N|[A-Za-z%])/g,
    (whole, bare: string, letter: string) =>
      (bare === '' ? values[letter] : values[letter]?.replace(/^[0 ](?=.)/, '')) ?? whole,
  );
}
