/** The global `console`. It prints no colours. */
import { format, inspect } from 'node-inspect-extracted';
import { callHost } from '../engine.ts';
import { missingFunctions } from '../errors.ts';
import { now } from '../event-loop.ts';

/** The streams that the program has used, by descriptor. It may have replaced their `write`. */
export const outputStreams: Record<number, { write(text: string): unknown }> = {};

const counts = new Map<string, number>();
const startTimes = new Map<string, number>();
let indent = '';

export function writeOutput(descriptor: number, text: string): void {
  callHost('write', descriptor, text);
}

function printLine(descriptor: number, values: unknown[]): void {
  const text = format(...values);
  const line = `${indent === '' ? text : text.replace(/^/gm, indent)}\n`;
  const stream = outputStreams[descriptor];
  if (stream) stream.write(line);
  else writeOutput(descriptor, line);
}

const log = (...values: unknown[]): void => printLine(1, values);
const error = (...values: unknown[]): void => printLine(2, values);
const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

function table(data: unknown, only?: string[]): void {
  if (!isObject(data)) return log(data);
  const items = Object.entries(data instanceof Map || data instanceof Set ? [...data] : data);
  const records: Record<string, unknown>[] = items.map(([, item]) =>
    isObject(item) ? item : { Values: item },
  );
  const columns = only ?? [...new Set(records.flatMap((record) => Object.keys(record)))];
  const head = ['(index)', ...columns];
  const rows = records.map((record, i) => [
    items[i]?.[0] ?? '',
    ...columns.map((name) =>
      name in record ? inspect(record[name], { depth: 0, breakLength: Infinity }) : '',
    ),
  ]);
  const widths = head.map((name, i) =>
    Math.max(name.length, ...rows.map((row) => row[i]?.length ?? 0)),
  );
  const rule = (joint: string): string => widths.map((width) => '─'.repeat(width + 2)).join(joint);
  const line = (cells: string[]): string =>
    `│ ${cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' │ ')} │`;
  log(
    [`┌${rule('┬')}┐`, line(head), `├${rule('┼')}┤`, ...rows.map(line), `└${rule('┴')}┘`].join(
      '\n',
    ),
  );
}

function group(...title: unknown[]): void {
  if (title.length > 0) log(...title);
  indent += '  ';
}

function timeLog(label = 'default', ...values: unknown[]): void {
  const start = startTimes.get(label);
  if (start === undefined) return process.emitWarning(`No such label '${label}'`);
  const ms = now() - start;
  log(
    '%s: %s',
    label,
    ms < 1000 ? `${Number(ms.toFixed(3))}ms` : `${(ms / 1000).toFixed(3)}s`,
    ...values,
  );
}

export const console = {
  ...missingFunctions('console.', 'Console profile profileEnd'),
  log,
  info: log,
  debug: log,
  error,
  warn: error,
  table,
  group,
  groupCollapsed: group,
  timeLog,
  groupEnd: (): void => void (indent = indent.slice(2)),
  dir: (value: unknown, options?: object): void => log(inspect(value, { ...options })),
  trace: (...values: unknown[]): void =>
    error(new Error(format(...values)).stack?.replace('Error', 'Trace')),
  assert(condition: unknown, ...values: unknown[]): void {
    if (!condition) error(`Assertion failed${values.length > 0 ? ': ' : ''}${format(...values)}`);
  },
  clear(): void {
    if (process.stdout.isTTY) writeOutput(1, '\x1b[H\x1b[2J');
  },
  count(label = 'default'): void {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    log(`${label}: ${counts.get(label)}`);
  },
  countReset: (label = 'default'): void => void counts.delete(label),
  time: (label = 'default'): void => void startTimes.set(label, now()),
  timeEnd(label = 'default'): void {
    timeLog(label);
    startTimes.delete(label);
  },
};
