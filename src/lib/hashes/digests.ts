/** MD5 and SHA-1 in hex, for md5sum, sha1sum and the ids of etcd members. */

const rotated = (word: number, by: number): number => (word << by) | (word >>> (32 - by));

/** Pads a message, appends its length, and returns it as 32-bit words. */
function wordsOf(bytes: ArrayLike<number>, isBigEndian: boolean): Int32Array {
  const words = new Int32Array((((bytes.length + 8) >> 6) + 1) * 16);
  const put = (byte: number, at: number) => {
    const shift = (isBigEndian ? 3 - (at & 3) : at & 3) * 8;
    words[at >> 2] = (words[at >> 2] as number) | (byte << shift);
  };
  for (let i = 0; i < bytes.length; i++) put(bytes[i] as number, i);
  put(0x80, bytes.length);
  const [low, high] = isBigEndian
    ? [words.length - 1, words.length - 2]
    : [words.length - 2, words.length - 1];
  words[low] = bytes.length << 3;
  words[high] = Math.floor(bytes.length / 2 ** 29);
  return words;
}

/** MD5 (RFC 1321). */
export function md5(bytes: ArrayLike<number>): string {
  const words = wordsOf(bytes, false);
  const shifts = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
  const sines = Int32Array.from({ length: 64 }, (_, i) =>
    Math.floor(Math.abs(Math.sin(i + 1)) * 2 ** 32),
  );
  const state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476].map((word) => word | 0);
  for (let at = 0; at < words.length; at += 16) {
    let [a = 0, b = 0, c = 0, d = 0] = state;
    for (let i = 0; i < 64; i++) {
      const round = i >> 4;
      const [mix, place] = (
        [
          [(b & c) | (~b & d), i],
          [(d & b) | (~d & c), (5 * i + 1) & 15],
          [b ^ c ^ d, (3 * i + 5) & 15],
          [c ^ (b | ~d), (7 * i) & 15],
        ] as const
      )[round] as readonly [number, number];
      const sum = (a + mix + (sines[i] as number) + (words[at + place] as number)) | 0;
      [a, d, c, b] = [d, c, b, (b + rotated(sum, shifts[round * 4 + (i & 3)] as number)) | 0];
    }
    [a, b, c, d].forEach((word, i) => (state[i] = ((state[i] as number) + word) | 0));
  }
  const bytesOfWord = (word: number) => [0, 8, 16, 24].map((shift) => (word >>> shift) & 0xff);
  return hex(state.flatMap(bytesOfWord), 2);
}

/** SHA-1 (FIPS 180-4). */
export function sha1(bytes: ArrayLike<number>): string {
  const words = wordsOf(bytes, true);
  const state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0].map(
    (word) => word | 0,
  );
  const w = new Int32Array(80);
  for (let at = 0; at < words.length; at += 16) {
    for (let i = 0; i < 80; i++) {
      const before = (back: number) => w[i - back] as number;
      w[i] =
        i < 16
          ? (words[at + i] as number)
          : rotated(before(3) ^ before(8) ^ before(14) ^ before(16), 1);
    }
    let [a = 0, b = 0, c = 0, d = 0, e = 0] = state;
    for (let i = 0; i < 80; i++) {
      const [mix, constant] =
        i < 20
          ? [(b & c) | (~b & d), 0x5a827999]
          : i < 40
            ? [b ^ c ^ d, 0x6ed9eba1]
            : i < 60
              ? [(b & c) | (b & d) | (c & d), 0x8f1bbcdc]
              : [b ^ c ^ d, 0xca62c1d6];
      const next = (rotated(a, 5) + mix + e + constant + (w[i] as number)) | 0;
      [e, d, c, b, a] = [d, c, rotated(b, 30), a, next];
    }
    [a, b, c, d, e].forEach((word, i) => (state[i] = ((state[i] as number) + word) | 0));
  }
  return hex(state, 8);
}

const hex = (numbers: readonly number[], width: number): string =>
  numbers.map((one) => (one >>> 0).toString(16).padStart(width, '0')).join('');
