/** Picks the challenge of the day, and a random one for "Surprise me". */

const DAY_MS = 86_400_000;

/**
 * Returns the challenge for a local calendar date, the same for everyone. Each one comes once before any
 * repeats, and each round has another order.
 */
export function challengeOfTheDay<Entry extends { readonly id: string }>(
  all: readonly Entry[],
  date: Date,
): Entry | undefined {
  const day = Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()) / DAY_MS;
  const round = Math.floor(day / all.length);
  const sortKey = ({ id }: Entry): number => hashOf(`${round} ${id}`);
  return all.toSorted((a, b) => sortKey(a) - sortKey(b))[day % all.length];
}

/** FNV-1a with a final mix, so that similar texts differ in all bits. */
function hashOf(text: string): number {
  let hash = 0x81_1c_9d_c5;
  for (const letter of text) hash = Math.imul(hash ^ (letter.codePointAt(0) ?? 0), 0x01_00_01_93);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c_1b_3c_6d);
  return (hash ^ (hash >>> 13)) >>> 0;
}

/** Returns an unsolved challenge if there is one, and never the open one. `random` is in [0, 1). */
export function randomChallenge<Entry extends { readonly id: string }>(
  all: readonly Entry[],
  isSolved: (id: string) => boolean,
  open: string | undefined,
  random: number,
): Entry | undefined {
  const others = all.filter(({ id }) => id !== open);
  const left = others.filter(({ id }) => !isSolved(id));
  const from = left.length > 0 ? left : others;
  return from[Math.floor(random * from.length)];
}
