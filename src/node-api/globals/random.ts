/** Replaces `Math.random` with the generator sfc32, which the world seeds. */

let [a, b, c, counter] = [0, 0, 0, 1];

export function randomWord(): number {
  const result = (a + b + counter) | 0;
  counter = (counter + 1) | 0;
  a = b ^ (b >>> 9);
  b = (c + (c << 3)) | 0;
  c = (((c << 21) | (c >>> 11)) + result) | 0;
  return result >>> 0;
}

export function seedRandom(seed: readonly [number, number, number]): void {
  [a, b, c] = seed;
}

Math.random = function random(): number {
  return (randomWord() * 0x200000 + (randomWord() >>> 11)) / 0x20000000000000;
};
