/** Selects journal entries by the options and matches of `journalctl`. */
import { formatTime, parseTime } from '../../kernel/calendar.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { bootIdOf, fieldsOf, type JournalEntry, priorityOf } from './journal-format.ts';
import type { Machine } from '../machine.ts';
import { matchesUnit } from './systemd-text.ts';

type Filter = (entry: JournalEntry) => boolean;

/** An invalid argument of journalctl. The message is printed as it is. */
export class JournalArgumentError extends Error {}

/** Returns the test for the entries to show. Throws a JournalArgumentError. */
export function journalFilter(
  machine: Machine,
  bootTimes: readonly number[],
  words: ParsedArgs,
): Filter {
  const { clock } = machine.site;
  const byOption: Readonly<Record<string, (value: string) => Filter>> = {
    b: (value) => bootFilter(machine, bootTimes, value),
    g: patternFilter,
    k: () => (entry) =>
      entry.source === 'kernel' && (words.has('b') || entry.bootTime === bootTimes.at(-1)),
    p: priorityFilter,
    S: (value) => {
      const since = parseTimestamp(value, clock);
      return ({ time }) => time >= since;
    },
    t:
      () =>
      ({ source }) =>
        words.values('t').includes(source),
    u:
      () =>
      ({ unit }) =>
        words.values('u').some((pattern) => matchesUnit(unit, pattern)),
    U: (value) => {
      const until = parseTimestamp(value, clock);
      return ({ time }) => time <= until;
    },
  };
  const filters = words.given.flatMap((name) => byOption[name]?.(words.value(name) ?? '') ?? []);
  if (words.operands.length > 0) filters.push(matchFilter(machine, words.operands));
  return (entry) => filters.every((filter) => filter(entry));
}

/** `-b`: 0 is this boot, -1 the one before it, and 1 the first. */
function bootFilter(machine: Machine, bootTimes: readonly number[], value: string): Filter {
  if (value === 'all') return () => true;
  const offset = Number(value);
  const wanted =
    value.length === 32
      ? bootTimes.find((time) => bootIdOf(machine, time) === value)
      : bootTimes.at(offset - 1);
  if (wanted === undefined || (value.length !== 32 && !Number.isInteger(offset)))
    throw new JournalArgumentError(
      `No journal boot entry found from the specified boot offset (${value}).`,
    );
  return ({ bootTime }) => bootTime === wanted;
}

/** `-g`: a pattern without capitals ignores case. */
function patternFilter(pattern: string): Filter {
  try {
    const expression = linearRegExp(pattern, /[A-Z]/.test(pattern) ? '' : 'i');
    return ({ text }) => expression.test(text);
  } catch (problem) {
    if (!(problem instanceof SyntaxError)) throw problem;
    throw new JournalArgumentError(`Bad pattern "${pattern}"`);
  }
}

/** `-p`: a level and all that are more severe, or a range such as `err..warning`. */
function priorityFilter(value: string): Filter {
  const names = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];
  const levels = value
    .split('..')
    .map((name) => (/^[0-7]$/.test(name) ? Number(name) : names.indexOf(name)));
  if (levels.includes(-1)) throw new JournalArgumentError(`Unknown log level ${value}`);
  const [first = 0, second = 0] = levels;
  return (entry) =>
    priorityOf(entry) >= Math.min(first, second) && priorityOf(entry) <= Math.max(first, second);
}

/** Matches of one field are alternatives, as are groups separated by `+`. All fields must match. */
function matchFilter(machine: Machine, operands: readonly string[]): Filter {
  const groups = [new Map<string, string[]>()];
  for (const word of operands) {
    // The path of a program stands for its name.
    const [, name, value = ''] =
      /^([A-Z_][A-Z\d_]*)=(.*)$/s.exec(word.replace(/^\/.*\//, '_COMM=')) ?? [];
    const group = groups.at(-1);
    if (word === '+') groups.push(new Map());
    else if (name === undefined)
      throw new JournalArgumentError(`Failed to add match '${word}': Invalid argument`);
    else if (
      !/^(_(BOOT_ID|COMM|HOSTNAME|PID|SYSTEMD_UNIT)|MESSAGE|PRIORITY|SYSLOG_IDENTIFIER|UNIT)$/.test(
        name,
      )
    )
      throw new JournalArgumentError(`journalctl: the field ${name} is not simulated in Kubarium`);
    else group?.set(name, [...(group.get(name) ?? []), value]);
  }
  return (entry) => {
    const fields = fieldsOf(machine, entry);
    return groups.some((group) =>
      [...group].every(([name, values]) => values.includes(fields[name] ?? '\0')),
    );
  };
}

const dayMs = 86_400_000;

/** Parses a time span of systemd.time(7), such as `1h 30min`, to ms. Returns NaN if it is invalid. */
export function parseSpan(text: string): number {
  const units: readonly (readonly [RegExp, number])[] = [
    [/^(s|sec|seconds?|)$/, 1000],
    [/^(m|min|minutes?)$/, 60_000],
    [/^(h|hr|hours?)$/, 3_600_000],
    [/^(d|days?)$/, dayMs],
    [/^(w|weeks?)$/, 7 * dayMs],
    [/^(M|months?)$/, 30.44 * dayMs],
    [/^(y|years?)$/, 365.25 * dayMs],
  ];
  let sum = 0;
  const rest = text.replaceAll(/(\d+) *([A-Za-z]*) */g, (_, count: string, unit: string) => {
    sum += Number(count) * (units.find(([names]) => names.test(unit))?.[1] ?? NaN);
    return '';
  });
  return text !== '' && rest === '' ? sum : NaN;
}

/** Parses `2026-01-05 08:00`, `08:00`, `today`, `5 min ago`, `-1h` or `@SECONDS` to ms since 1970. */
function parseTimestamp(text: string, now: number): number {
  const today = now - (now % dayMs);
  const named = new Map([
    ['now', now],
    ['today', today],
    ['yesterday', today - dayMs],
    ['tomorrow', today + dayMs],
  ]);
  const [isAbsolute, day = formatTime(now).slice(0, 10), clock = '00:00', seconds = ':00'] =
    /^(?=\d)(\d{4}-\d\d-\d\d)?(?:[ T]?(\d\d:\d\d)(:\d\d)?)?(?: UTC|Z)?$/.exec(text) ?? [];
  let time = named.get(text) ?? NaN;
  if (isAbsolute) time = parseTime(`${day}T${clock}${seconds}Z`) ?? NaN;
  else if (/^@\d+$/.test(text)) time = Number(text.slice(1)) * 1000;
  else if (text.startsWith('+')) time = now + parseSpan(text.slice(1));
  else if (/^-| ago$/.test(text)) time = now - parseSpan(text.replace(/^-| ago$/, ''));
  if (Number.isNaN(time)) throw new JournalArgumentError(`Failed to parse timestamp: ${text}`);
  return time;
}
