/**
 * `dd`, with the messages of coreutils and of BusyBox's coreutils/dd.c.
 *
 * Simplified (Other commands): The random bytes that `dd` reads repeat after a while.
 */
import { type Process, normalizePath, sleep } from '../../host/index.ts';
import { fileSize, maxStoredBytes } from '../../host/files/large-files.ts';
import { compute, whileBusy, noteMachineLoad } from '../../host/cpu/compute.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { failWith, readInput, command, notSimulatedError, type ParsedArgs } from '../command.ts';
import { appendLarge, bytesPerMs, freeBytesAt } from '../../host/files/large-writes.ts';
import { chargeLongLine, holdBytes } from '../limits/long-lines.ts';
import { errnoMessage, fileSink } from '../streams/streams.ts';
import { isGnu, quoteForError } from './gnu.ts';
import { printEndlessly } from '../streams/devices.ts';

/** The largest copy to a pipe or terminal. */
const maxBytes = 128 * 1024 * 1024;
/** A block up to this size is part of a shell's usual memory. */
const smallBlockBytes = 2 ** 20;
const known = new Set([
  'if',
  'of',
  'bs',
  'ibs',
  'obs',
  'count',
  'skip',
  'seek',
  'conv',
  'status',
  'oflag',
  'iflag',
]);

/** The operands that change what is written, with the values that are simulated. */
const simulatedValues: Readonly<Record<string, RegExp>> = {
  seek: /^0$/,
  conv: /^(f(data)?sync|noerror)$/,
  iflag: /^(direct|fullblock|nocache)$/,
  oflag: /^(direct|d?sync|nocache)$/,
};

export const dd = command('dd', { simulated: '' }, copy);

function* copy(process: Process, { operands }: ParsedArgs): Coroutine<number> {
  const options = new Map<string, string>();
  for (const word of operands) {
    const [name = '', value] = word.split(/=(.*)/s);
    if (value === undefined || !known.has(name)) {
      return failWith(process, `unrecognized operand ${quoteForError(process, word)}`);
    }
    if (value.split(',').some((one) => simulatedValues[name]?.test(one) === false))
      throw notSimulatedError(word);
    options.set(name, value);
  }
  const size = sizeOf(options.get('bs') ?? options.get('ibs') ?? '512');
  const count = options.has('count') ? sizeOf(options.get('count') ?? '') : Infinity;
  if (!(size > 0) || Number.isNaN(count)) return failWith(process, 'invalid number');
  const skipped = size * sizeOf(options.get('skip') ?? '0');
  const source = yield* sourceOf(process, options.get('if'));
  if (typeof source === 'string') return failWith(process, source);
  const target = options.get('of');
  const sink = target === undefined ? process.stdout : fileSink(process, target, false);
  if (typeof sink === 'string') {
    return failWith(process, `failed to open ${quoteForError(process, target ?? '')}: ${sink}`);
  }
  const length = Math.min(size * count, Math.max(0, source.length - skipped));
  const name = quoteForError(process, target ?? 'standard output');
  const { file } = sink;
  // Only the part of the buffer that is filled takes memory.
  if (size > smallBlockBytes) yield* holdBytes(process, Math.min(size, length));
  if (sink.isPipe && length > maxStoredBytes && options.get('if') === '/dev/zero')
    yield* chargeLongLine(process, length);
  let copied = Math.min(length, file === undefined ? Infinity : freeBytesAt(process, file));
  if (file !== undefined && copied > maxStoredBytes)
    copied = yield* appendLarge(process, file, length);
  else if (target === '/dev/null') yield* discard(process, length);
  else if (length === Infinity && target === undefined && sink.isPipe)
    yield* printEndlessly(process, source.text(0, 65_536), 10);
  else if (copied > maxBytes)
    return failWith(
      process,
      `error writing ${name}: more than 128 MiB to a pipe is not simulated in Kubarium`,
    );
  else {
    yield* sleep(Math.ceil(copied / bytesPerMs));
    sink.write(source.text(skipped, copied));
  }
  const status =
    copied < length ? failWith(process, `error writing ${name}: No space left on device`) : 0;
  if (options.get('status') !== 'none')
    report(process, copied, size, Math.ceil(copied / bytesPerMs));
  return status;
}

/** A copy to /dev/null keeps one core busy. */
function* discard(process: Process, bytes: number): Coroutine {
  if (bytes === Infinity) noteMachineLoad(process);
  yield* bytes === Infinity
    ? whileBusy(process, sleep(1e12))
    : compute(process, Math.min(1e12, Math.ceil(bytes / bytesPerMs)));
}

/** An input to copy from. Its length is infinite for a device. */
interface BlockSource {
  readonly length: number;
  text(from: number, length: number): string;
}

function* sourceOf(process: Process, path: string | undefined): Coroutine<BlockSource | string> {
  if (path === '/dev/zero') return { length: Infinity, text: (_, length) => '\0'.repeat(length) };
  if (path === '/dev/random' || path === '/dev/urandom') return randomOf(process);
  let text: string | undefined;
  if (path === undefined || path === '/dev/stdin') text = yield* readInput(process);
  else if (path === '/dev/null') text = '';
  else {
    const entry = process.files.stat(normalizePath(path, process.cwd));
    if (entry?.type === 'directory')
      return `error reading ${quoteForError(process, path)}: Is a directory`;
    if (entry?.type !== 'file')
      return `failed to open ${quoteForError(process, path)}: ${errnoMessage('ENOENT')}`;
    ({ text } = entry);
  }
  const bytes = bytesOf(text);
  const size = fileSize(text);
  return {
    length: size,
    text: (from, length) =>
      size === bytes.length ? textOf(bytes.subarray(from, from + length)) : '\0'.repeat(length),
  };
}

const randomBytes = 4_096;

function randomOf({ random }: Process): BlockSource {
  const block = Uint8Array.from({ length: randomBytes }, () => random.below(256));
  const whole = textOf(block);
  const text = (_: number, length: number) =>
    whole.repeat(Math.floor(length / randomBytes)) +
    textOf(block.subarray(0, length % randomBytes));
  return { length: Infinity, text };
}

const units: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  k: 1024,
  K: 1024,
  kB: 1000,
  KB: 1000,
  M: 1_048_576,
  MB: 1e6,
  G: 1_073_741_824,
  GB: 1e9,
};

function sizeOf(text: string): number {
  const [, number, unit = ''] = /^(\d+)([A-Za-z]*)$/.exec(text) ?? [];
  return number === undefined ? NaN : Number(number) * (units[unit] ?? NaN);
}

function report(process: Process, length: number, size: number, ms: number): void {
  const records = `${Math.floor(length / size)}+${length % size === 0 ? 0 : 1}`;
  const seconds = Math.max(ms, 1) / 1000;
  const line = isGnu(process) ? gnuLine(length, seconds) : busyboxLine(length, seconds);
  process.printError(`${records} records in\n${records} records out\n${line}\n`);
}

function gnuLine(length: number, seconds: number): string {
  const rate = `${seconds} s, ${formatSize(length / seconds, 1000, ' ', 'B')}/s`;
  if (length < 1000) return `${length} bytes copied, ${rate}`;
  const decimal = formatSize(length, 1000, ' ', 'B');
  const binary = length < 1024 ? '' : `, ${formatSize(length, 1024, ' ', 'iB').replace('k', 'K')}`;
  return `${length} bytes (${decimal}${binary}) copied, ${rate}`;
}

const busyboxLine = (length: number, seconds: number): string =>
  `${length} bytes (${plain(length)}B) copied, ${seconds.toFixed(6)} seconds, ` +
  `${plain(length / seconds)}B/s`;

const plain = (value: number): string => formatSize(value, 1024, '', '').replace('k', 'K');

/**
 * Formats a size with at least two digits: `4.2 MB`, `42 MB`. BusyBox always prints one decimal.
 */
function formatSize(value: number, base: number, gap: string, unit: string): string {
  let rest = value;
  let step = 0;
  for (; rest >= base && step < 4; step++) rest /= base;
  const prefix = ['', 'k', 'M', 'G', 'T'][step] ?? '';
  const isWhole = step === 0 || (unit !== '' && rest >= 9.95);
  return `${isWhole ? Math.round(rest) : rest.toFixed(1)}${gap}${prefix}${step === 0 ? unit.replace('i', '') : unit}`;
}
