/** bcrypt, as in "A Future-Adaptable Password Scheme" by Provos and Mazières. */
import { bytesOf } from '../../kernel/bytes.ts';

/** Each step doubles the work, and the simulation stands still meanwhile. */
export const maxBcryptCost = 10;

export const bcryptLetters = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

/** Blowfish's state: 18 subkeys, then four S-boxes of 256 words. */
const stateWords = 18 + 4 * 256;

let initialState: Int32Array | undefined;

/** Returns Blowfish's initial state, the fractional digits of pi, by Machin's formula. */
function digitsOfPi(): Int32Array {
  const bits = BigInt(stateWords * 32 + 64);
  const arctanOfInverse = (x: bigint) => {
    let sum = 0n;
    for (let [term, n] = [(1n << bits) / x, 1n]; term !== 0n; term /= -x * x, n += 2n)
      sum += term / n;
    return sum;
  };
  const digits = (16n * arctanOfInverse(5n) - 4n * arctanOfInverse(239n)).toString(16);
  return Int32Array.from({ length: stateWords }, (_, i) =>
    Number.parseInt(digits.slice(1 + i * 8, 9 + i * 8), 16),
  );
}

/** Encrypts the two words of `block` at an index, in place. */
function encrypt(state: Int32Array, block: Int32Array, at: number): void {
  let left = block[at] as number;
  let right = block[at + 1] as number;
  for (let round = 0; round < 16; round++) {
    const x = left ^ (state[round] as number);
    const sum = (state[18 + (x >>> 24)] as number) + (state[274 + ((x >>> 16) & 255)] as number);
    left =
      right ^
      ((sum ^ (state[530 + ((x >>> 8) & 255)] as number)) + (state[786 + (x & 255)] as number));
    right = x;
  }
  block[at] = right ^ (state[17] as number);
  block[at + 1] = left ^ (state[16] as number);
}

/** Returns `count` words from the bytes, which repeat if necessary. */
const wordsOf = (bytes: readonly number[], count: number): Int32Array =>
  Int32Array.from({ length: count }, (_, i) =>
    [0, 1, 2, 3].reduce((word, at) => (word << 8) | (bytes[(i * 4 + at) % bytes.length] ?? 0), 0),
  );

function expandKey(state: Int32Array, key: Int32Array, salt?: Int32Array): void {
  key.forEach((word, i) => (state[i] = (state[i] as number) ^ word));
  const block = new Int32Array(2);
  for (let i = 0; i < stateWords; i += 2) {
    if (salt !== undefined) block.set(block.map((word, j) => word ^ (salt[(i + j) % 4] as number)));
    encrypt(state, block, 0);
    state[i] = block[0] as number;
    state[i + 1] = block[1] as number;
  }
}

/** Cuts a sequence of numbers of `from` bits into numbers of `to` bits, padded with zeros. */
const regroup = (numbers: readonly number[], from: number, to: number): number[] =>
  (
    numbers
      .map((one) => (one >>> 0).toString(2).padStart(from, '0'))
      .join('')
      .match(new RegExp(`.{1,${to}}`, 'g')) ?? []
  ).map((bits) => Number.parseInt(bits.padEnd(to, '0'), 2));

const encode = (bytes: readonly number[]): string =>
  regroup(bytes, 8, 6)
    .map((index) => bcryptLetters[index])
    .join('');

/** @param saltText 22 of `bcryptLetters`. */
export function bcrypt(password: string, saltText: string, cost: number): string {
  const indexes = saltText.split('').map((letter) => bcryptLetters.indexOf(letter));
  const saltBytes = regroup(indexes, 6, 8).slice(0, 16);
  const [key, salt] = [wordsOf([...bytesOf(password), 0], 18), wordsOf(saltBytes, 18)];
  const state = (initialState ??= digitsOfPi()).slice();
  expandKey(state, key, salt);
  for (let round = 0; round < 2 ** cost; round++) {
    expandKey(state, key);
    expandKey(state, salt);
  }
  const text = wordsOf([...bytesOf('OrpheanBeholderScryDoubt')], 6);
  for (let i = 0; i < 64 * 3; i++) encrypt(state, text, (i % 3) * 2);
  const hash = regroup([...text], 32, 8).slice(0, 23);
  return `$2y$${String(cost).padStart(2, '0')}$${encode(saltBytes)}${encode(hash)}`;
}
