import { civilTime, twoDigits, daysSince1970 } from '../../kernel/calendar.ts';
import { utc, type ZoneOffset } from '../../host/processes/local-time.ts';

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

/** Formats a time with the common strftime conversions. */
export function formatDate(epochMs: number, format: string, zone: ZoneOffset = utc): string {
  const t = civilTime(epochMs + zone.minutes * 60_000);
  const ahead = Math.abs(zone.minutes);
  const offset = [
    `${zone.minutes < 0 ? '-' : '+'}${twoDigits(Math.floor(ahead / 60))}`,
    twoDigits(ahead % 60),
  ];
  const { weekday } = t;
  const values: Readonly<Record<string, string>> = {
    Y: String(t.year),
    m: twoDigits(t.month),
    d: twoDigits(t.day),
    e: String(t.day).padStart(2),
    H: twoDigits(t.hour),
    M: twoDigits(t.minute),
    S: twoDigits(t.second),
    a: (days[weekday] ?? '').slice(0, 3),
    A: days[weekday] ?? '',
    b: (months[t.month - 1] ?? '').slice(0, 3),
    B: months[t.month - 1] ?? '',
    s: String(Math.floor(epochMs / 1000)),
    Z: zone.name,
    z: offset.join(''),
    ':z': offset.join(':'),
    y: twoDigits(t.year % 100),
    I: twoDigits(t.hour % 12 || 12),
    p: t.hour < 12 ? 'AM' : 'PM',
    u: String(weekday || 7),
    w: String(weekday),
    D: `${twoDigits(t.month)}/${twoDigits(t.day)}/${twoDigits(t.year % 100)}`,
    R: `${twoDigits(t.hour)}:${twoDigits(t.minute)}`,
    C: String(Math.floor(t.year / 100)),
    h: (months[t.month - 1] ?? '').slice(0, 3),
    j: String(daysSince1970(t.year, t.month, t.day) - daysSince1970(t.year, 1, 1) + 1).padStart(
      3,
      '0',
    ),
    k: String(t.hour).padStart(2),
    l: String(t.hour % 12 || 12).padStart(2),
    P: t.hour < 12 ? 'am' : 'pm',
    q: String(Math.ceil(t.month / 3)),
    n: '\n',
    t: '\t',
    '%': '%',
    F: `${t.year}-${twoDigits(t.month)}-${twoDigits(t.day)}`,
    T: `${twoDigits(t.hour)}:${twoDigits(t.minute)}:${twoDigits(t.second)}`,
    N: String(epochMs % 1000).padStart(3, '0') + '000000',
  };
  return format.replaceAll(
    /%([-_0^]?)(:z|\dN|[A-Za-z%])/g,
    (whole, flag: string, letter: string) => {
      if (/^\dN/.test(letter)) return values['N']?.slice(0, Number(letter[0])) ?? '';
      const composite = { c: '%a %b %e %T %Y', r: '%I:%M:%S %p', x: '%D', X: '%T' }[letter];
      const text = composite === undefined ? values[letter] : formatDate(epochMs, composite, zone);
      if (text === undefined || flag === '') return text ?? whole;
      if (flag === '^') return text.toUpperCase();
      return text.replace(/^[0 ]+(?=.)/, ({ length }) =>
        ({ '-': '', _: ' ' }[flag] ?? '0').repeat(length),
      );
    },
  );
}
