/** Parses and validates the numbers in command arguments: counts, sizes and times. */
import type { Process } from '../host/index.ts';
import { isGnu, quoteForError } from './commands/gnu.ts';

/** An invalid argument. The command prints the message after its own name and exits. */
export class UsageError extends Error {
  readonly status: number;

  constructor(message: string, status = 1) {
    super(message);
    this.status = status;
  }
}

const suffixes: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  k: 1024,
  kB: 1000,
  KB: 1000,
  K: 1024,
  KiB: 1024,
  m: 1024 ** 2,
  M: 1024 ** 2,
  MB: 1e6,
  MiB: 1024 ** 2,
  g: 1024 ** 3,
  G: 1024 ** 3,
  GB: 1e9,
  GiB: 1024 ** 3,
  T: 1024 ** 4,
  TB: 1e12,
  TiB: 1024 ** 4,
};

/** Parses `10`, `4k` or `2MB` into bytes. Returns undefined for an invalid size. */
export function parseSize(text: string): number | undefined {
  const [, digits, suffix = ''] = /^(\d+)([A-Za-z]*)$/.exec(text) ?? [];
  const factor = Object.hasOwn(suffixes, suffix) ? suffixes[suffix] : undefined;
  if (digits === undefined || factor === undefined) return undefined;
  const size = Number(digits) * factor;
  return Number.isSafeInteger(size) ? size : undefined;
}

/**
 * Parses an integer with an optional size suffix, or throws a UsageError.
 * @param what GNU's message, such as `invalid number of lines`.
 */
export function parseCount(
  process: Process,
  text: string,
  what: string,
  { least = 0, status = 1 } = {},
): number {
  const count = parseSize(text);
  if (count !== undefined && count >= least) return count;
  throw invalidNumberError(process, text, what, status);
}

/** Creates the error for an argument that is not a number. */
export const invalidNumberError = (
  process: Process,
  text: string,
  what: string,
  status = 1,
): UsageError =>
  new UsageError(
    isGnu(process)
      ? `${what}${what.endsWith(' ') ? '' : ': '}${quoteForError(process, text)}`
      : `invalid number '${text}'`,
    status,
  );

/** Parses a number of seconds into ms. Returns undefined for an invalid number. */
export function parseSecondsToMs(text: string): number | undefined {
  if (!/^(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(text)) return undefined;
  const ms = Number(text) * 1000;
  return Number.isFinite(ms) ? Math.min(ms, maxWaitMs) : undefined;
}

/** The longest wait, about thirty years. It stands for "forever" but is still a valid time. */
export const maxWaitMs = 1e12;
