/**
 * The methods that depend on a locale.
 *
 * Simplified (Node.js): The time zone is UTC. `toLocaleString` and its relatives always use American English, and
 * there is no `Intl`.
 */
import { missingFunctions, notSimulated } from '../errors.ts';

interface LocaleOptions {
  readonly hour12?: boolean;
  readonly numeric?: boolean;
  readonly minimumFractionDigits?: number;
  readonly maximumFractionDigits?: number;
}

/** Names the settings without effect in the console. A line of a log is not worth a crash. */
function noteIgnored(locale: string | undefined, options: LocaleOptions, known: RegExp): void {
  if (locale !== undefined && !/^(en(-US)?)?$/.test(locale)) notSimulated(`The locale ${locale}`);
  for (const [name, value] of Object.entries(options))
    if (!known.test(name) && value !== 'UTC') notSimulated(`The locale option ${name}`);
}

function defineMethods(prototype: object, methods: object): void {
  for (const [name, value] of Object.entries(methods))
    Object.defineProperty(prototype, name, { value });
}

const formatDay = (date: Date): string =>
  `${date.getMonth() + 1}/${date.getDate()}/${date.getFullYear()}`;

function formatTime(date: Date, { hour12 = true }: LocaleOptions): string {
  const [time, hours] = [date.toISOString().slice(-13, -5), date.getHours()];
  return hour12 ? `${hours % 12 || 12}${time.slice(2)} ${hours < 12 ? 'AM' : 'PM'}` : time;
}

const dateMethod = (format: (date: Date, options: LocaleOptions) => string) =>
  function (this: Date, locale?: string, options: LocaleOptions = {}): string {
    noteIgnored(locale, options, /^hour12$/);
    return Number.isNaN(this.getTime()) ? 'Invalid Date' : format(this, options);
  };

const formatZonedTime = (date: Date): string =>
  `${formatTime(date, { hour12: false })} GMT+0000 (Coordinated Universal Time)`;

defineMethods(Date.prototype, {
  toString: dateMethod((date) => `${date.toDateString()} ${formatZonedTime(date)}`),
  toTimeString: dateMethod(formatZonedTime),
  toLocaleDateString: dateMethod(formatDay),
  toLocaleTimeString: dateMethod(formatTime),
  toLocaleString: dateMethod((date, options) => `${formatDay(date)}, ${formatTime(date, options)}`),
});

defineMethods(Number.prototype, {
  toLocaleString(this: number, locale?: string, options: LocaleOptions = {}): string {
    noteIgnored(locale, options, /FractionDigits$/);
    const { minimumFractionDigits: least = 0, maximumFractionDigits: most = 3 } = options;
    const [whole = '', fraction = ''] = this.toFixed(Math.max(least, most)).split('.');
    const digits = fraction.replace(/0+$/, '').padEnd(least, '0');
    return whole.replace(/\B(?=(\d{3})+$)/g, ',') + (digits && `.${digits}`);
  },
});

const compare = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

defineMethods(String.prototype, {
  /** Compares the letters first, then their accents, and then their case. */
  localeCompare(this: unknown, other: unknown, locale?: string, options?: LocaleOptions): number {
    if (locale || options) noteIgnored(locale, options ?? {}, /^numeric$/);
    const [a, b] = [String(this), String(other)];
    const letters = (text: string): string => {
      const plain = text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
      return options?.numeric ? plain.replace(/\d+/g, (digits) => digits.padStart(20, '0')) : plain;
    };
    return (
      compare(letters(a), letters(b)) || compare(a.toLowerCase(), b.toLowerCase()) || compare(b, a)
    );
  },
});

Reflect.set(
  globalThis,
  'Intl',
  missingFunctions(
    'Intl.',
    'Collator DateTimeFormat DisplayNames DurationFormat ListFormat Locale NumberFormat PluralRules RelativeTimeFormat Segmenter',
  ),
);
