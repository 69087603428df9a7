/** cksum, md5sum, sha1sum, sha256sum and shasum. */
import { workCosts } from '../../host/cpu/work-budget.ts';
import { normalizePath, type Process, type Program } from '../../host/index.ts';
import { md5, sha1 } from '../../lib/hashes/digests.ts';
import { hexDigest } from '../../lib/hashes/sha256.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { command, failWith, splitLines, readOperand, type ParsedArgs } from '../command.ts';
import { isGnu } from './gnu.ts';

/** @param length the length of the digest that the result is compared with. */
type Digest = (bytes: ArrayLike<number>, length?: number) => string;

function bytesToHash(process: Process, text: string): Uint8Array {
  process.charge(text.length * workCosts.byte);
  return bytesOf(text);
}

/** `--check`: reads a list of checksums and reports whether each file matches. */
function* check(
  process: Process,
  name: string,
  digest: Digest,
  { operands: paths, has }: ParsedArgs,
): Coroutine<number> {
  let wrong = 0;
  let count = 0;
  let isMalformed = false;
  for (const list of paths.length === 0 ? ['-'] : paths) {
    for (const line of splitLines((yield* readOperand(process, list)) ?? '')) {
      const [, expected = '', path] = /^([0-9a-f]{32,64}) [ *](.+)$/.exec(line) ?? [];
      isMalformed ||= path === undefined;
      if (path === undefined) continue;
      if (has('ignore-missing') && !process.files.stat(normalizePath(path, process.cwd))) continue;
      const text = yield* readOperand(process, path);
      const isSame =
        text !== undefined && digest(bytesToHash(process, text), expected.length) === expected;
      count += 1;
      if (!isSame) wrong += 1;
      if (!has('status') && !(isSame && has('quiet')))
        process.print(`${path}: ${isSame ? 'OK' : 'FAILED'}\n`);
    }
  }
  if (count === 0) {
    const problem = has('ignore-missing')
      ? 'no file was verified'
      : 'no properly formatted checksum lines found';
    return failWith(process, `${paths[0] ?? "'standard input'"}: ${problem}`);
  }
  if (wrong === 0 && isMalformed && has('strict'))
    return failWith(process, 'WARNING: 1 line is improperly formatted');
  if (wrong === 0 || has('status')) return Math.min(wrong, 1);
  process.printError(
    isGnu(process)
      ? `${name}: WARNING: ${wrong} computed checksum${wrong === 1 ? '' : 's'} did NOT match\n`
      : `${name}: WARNING: ${wrong} of ${count} computed checksums did NOT match\n`,
  );
  return 1;
}

function* printDigests(process: Process, words: ParsedArgs, digest: Digest): Coroutine<number> {
  const { operands } = words;
  let status = 0;
  for (const path of operands.length === 0 ? ['-'] : operands) {
    const text = yield* readOperand(process, path);
    if (text === undefined) status = 1;
    else
      process.print(`${digest(bytesToHash(process, text))} ${words.has('b') ? '*' : ' '}${path}\n`);
  }
  return status;
}

const simulated = 'b,binary c,check ignore-missing strict';

const checksumCommand = (name: string, digest: Digest): Program =>
  command(
    name,
    { simulated: `${simulated} quiet status,s`, noEffect: 't,text' },
    (process, words) =>
      words.has('c') ? check(process, name, digest, words) : printDigests(process, words, digest),
  );

/** Perl's `shasum`. Without `-a`, it checks a digest with the algorithm that has its length. */
const shasum = command(
  'shasum',
  { simulated: `${simulated} quiet,q status,s a,algorithm=1|256`, noEffect: 't,text' },
  (process, words) => {
    const digest: Digest = (bytes, length) =>
      (words.value('a') ?? (length === 64 ? '256' : '1')) === '1' ? sha1(bytes) : hexDigest(bytes);
    return words.has('c')
      ? check(process, 'shasum', digest, words)
      : printDigests(process, words, digest);
  },
);

/** The POSIX CRC, computed over the bytes followed by their count. */
function checksum(bytes: Uint8Array): number {
  let crc = 0;
  const add = (byte: number) => {
    crc ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ ((crc >> 31) & 0x04c11db7);
  };
  bytes.forEach(add);
  for (let left = bytes.length; left > 0; left >>>= 8) add(left & 0xff);
  return ~crc >>> 0;
}

const cksum = command('cksum', { simulated: '' }, function* (process, { operands }) {
  let status = 0;
  for (const path of operands.length === 0 ? ['-'] : operands) {
    const text = yield* readOperand(process, path);
    const bytes = bytesToHash(process, text ?? '');
    if (text === undefined) status = 1;
    else
      process.print(
        `${checksum(bytes)} ${bytes.length}${operands.length === 0 ? '' : ` ${path}`}\n`,
      );
  }
  return status;
});

export const digestCommands: readonly Program[] = [
  cksum,
  checksumCommand('md5sum', md5),
  checksumCommand('sha1sum', sha1),
  checksumCommand('sha256sum', hexDigest),
  shasum,
];
