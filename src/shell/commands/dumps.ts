/** od, hexdump, xxd and strings. */
import { checkLimit } from '../../kernel/limits.ts';
import { type Process, type Program, normalizePath } from '../../host/index.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { command, readOperand, notSimulatedError } from '../command.ts';
import { endlessDevice } from '../streams/devices.ts';
import { parseCount } from '../numbers.ts';

/** The maximum number of bytes read from an endless device. */
const maxDeviceBytes = 1_048_576;

function* bytesFrom(
  process: Process,
  paths: readonly string[],
  limit: number,
): Coroutine<Uint8Array | undefined> {
  let text = '';
  for (const path of paths.length === 0 ? ['-'] : paths) {
    const endless = endlessDevice(process, normalizePath(path, process.cwd));
    const piece =
      endless === undefined
        ? yield* readOperand(process, path)
        : endless(Math.min(limit, maxDeviceBytes));
    if (piece === undefined) return undefined;
    text += piece;
  }
  checkLimit(Math.min(text.length, limit), 4 * 1024 * 1024, 'bytes in one dump');
  return bytesOf(text).subarray(0, limit);
}

const hexOf = (value: number, width: number) => value.toString(16).padStart(width, '0');

const named: Readonly<Record<number, string>> = {
  0: '\\0',
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
};

const letterOf = (byte: number): string =>
  byte >= 32 && byte < 127
    ? String.fromCharCode(byte)
    : (named[byte] ?? byte.toString(8).padStart(3, '0'));

/** Parses an od type such as `x2` into its size in bytes and a formatter. */
function unitOf(type: string): { size: number; show: (value: number) => string } {
  const [, letter = 'o', digits] = /^([acdoux])(\d*)/.exec(type) ?? [];
  if (letter === 'c' || letter === 'a')
    return { size: 1, show: (value) => letterOf(value).padStart(4) };
  const size = Math.min(4, Number(digits || 4) || 4);
  const radix = letter === 'x' ? 16 : letter === 'o' ? 8 : 10;
  const limit = 2 ** (8 * size) - 1;
  const width = limit.toString(radix).length;
  const isPadded = radix !== 10;
  return {
    size,
    show: (value) => {
      const signed = letter === 'd' && value > limit / 2 ? value - limit - 1 : value;
      return ` ${signed.toString(radix).padStart(isPadded ? width : width + 1, isPadded ? '0' : ' ')}`;
    },
  };
}

/** Formats lines of 16 bytes. Repeated lines are replaced by `*`. */
function formatDump(
  bytes: Uint8Array,
  showsAll: boolean,
  row: (part: Uint8Array, at: number) => string,
): string {
  let text = '';
  let last = '';
  let isStarred = false;
  for (let at = 0; at < bytes.length; at += 16) {
    const part = bytes.subarray(at, at + 16);
    const key = part.join();
    if (!showsAll && key === last && at + 16 < bytes.length) {
      if (!isStarred) text += '*\n';
      isStarred = true;
      continue;
    }
    isStarred = false;
    last = key;
    text += row(part, at);
  }
  return text;
}

const od = command(
  'od',
  { simulated: 'A,address-radix= b c d N,read-bytes= t,format= v,output-duplicates x' },
  function* (process, words) {
    const given = words.value('N');
    const limit =
      given === undefined ? Infinity : parseCount(process, given, 'invalid -N argument');
    const bytes = yield* bytesFrom(process, words.operands, limit);
    if (bytes === undefined) return 1;
    const short = ['c', 'x', 'd', 'b'].find((letter) => words.has(letter));
    const type = words.value('t') ?? { c: 'c', x: 'x2', d: 'u2', b: 'o1' }[short ?? ''] ?? 'o2';
    if (!/^(c|[doux][124]?)$/.test(type)) throw notSimulatedError(`the type ${type}`);
    const { size, show } = unitOf(type);
    const radix = { x: 16, d: 10, n: 0 }[words.value('A') ?? ''] ?? 8;
    const place = (at: number) =>
      radix === 0 ? '' : at.toString(radix).padStart(radix === 16 ? 6 : 7, '0');
    const text = formatDump(bytes, words.has('v'), (part, at) => {
      let line = place(at);
      for (let i = 0; i < part.length; i += size) {
        let value = 0;
        for (let j = size - 1; j >= 0; j--) value = value * 256 + (part[i + j] ?? 0);
        line += show(value);
      }
      return `${line}\n`;
    });
    process.print(`${text}${radix === 0 ? '' : `${place(bytes.length)}\n`}`);
    return 0;
  },
);

const visible = (part: Uint8Array) =>
  [...part].map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');

const hexdump = command(
  'hexdump',
  { simulated: 'C,canonical n,length= v,no-squeezing' },
  function* (process, words) {
    const limit = words.value('n');
    const bytes = yield* bytesFrom(
      process,
      words.operands,
      limit === undefined ? Infinity : parseCount(process, limit, 'invalid length'),
    );
    if (bytes === undefined) return 1;
    const isCanonical = words.has('C');
    const width = isCanonical ? 8 : 7;
    const row = (part: Uint8Array, at: number) => {
      if (!isCanonical) {
        const pairs = Array.from({ length: Math.ceil(part.length / 2) }, (_, i) =>
          hexOf((part[2 * i] ?? 0) + 256 * (part[2 * i + 1] ?? 0), 4),
        );
        return `${hexOf(at, 7)} ${pairs.join(' ')}\n`;
      }
      const cells = Array.from({ length: 16 }, (_, i) =>
        i < part.length ? hexOf(part[i] ?? 0, 2) : '  ',
      );
      const halves = `${cells.slice(0, 8).join(' ')}  ${cells.slice(8).join(' ')}`;
      return `${hexOf(at, 8)}  ${halves}  |${visible(part)}|\n`;
    };
    process.print(
      `${formatDump(bytes, words.has('v'), row)}${bytes.length > 0 ? `${hexOf(bytes.length, width)}\n` : ''}`,
    );
    return 0;
  },
);

const xxd = command('xxd', { simulated: 'l= p r' }, function* (process, words) {
  const limit = words.value('l');
  const bytes = yield* bytesFrom(
    process,
    words.operands,
    limit === undefined ? Infinity : parseCount(process, limit, 'invalid length'),
  );
  if (bytes === undefined) return 1;
  if (words.has('r')) {
    const digits = textOf(bytes).replaceAll(/^[\da-f]+: |  .*$|\s/gim, '');
    process.print(
      textOf(Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))),
    );
    return 0;
  }
  const hex = (part: Uint8Array) => [...part].map((byte) => hexOf(byte, 2)).join('');
  let text = '';
  const size = words.has('p') ? 30 : 16;
  for (let at = 0; at < bytes.length; at += size) {
    const part = bytes.subarray(at, at + size);
    const pairs = (hex(part).match(/.{1,4}/g) ?? []).join(' ').padEnd(39);
    text += words.has('p') ? `${hex(part)}\n` : `${hexOf(at, 8)}: ${pairs}  ${visible(part)}\n`;
  }
  process.print(text);
  return 0;
});

const strings = command(
  'strings',
  { simulated: 'n,bytes=', noEffect: 'a,all', number: 'n' },
  function* (process, words) {
    const least = parseCount(process, words.value('n') ?? '4', 'invalid minimum string length', {
      least: 1,
    });
    const bytes = yield* bytesFrom(process, words.operands, Infinity);
    if (bytes === undefined) return 1;
    for (const piece of textOf(bytes).split(/[^\t -~]+/))
      if (piece.length >= least) process.print(`${piece}\n`);
    return 0;
  },
);

export const dumpCommands: readonly Program[] = [od, hexdump, xxd, strings];
