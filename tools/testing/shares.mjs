/** Divides a long list of checks into shares, which run at different times. */

/** @typedef {{ number: number, count: number }} Share `number` goes from 1 to `count`. */

export const whole = { number: 1, count: 1 };

/** Formats a share as `--shard` and `$TEST_SHARE` take it: `2/5`. */
export const formatShare = ({ number, count }) => `${number}/${count}`;

function parseShare(text) {
  const [, number, count] = /^([1-9]\d*)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (!(number <= count)) throw new Error(`TEST_SHARE must be like 2/5, not "${text}".`);
  return { number, count };
}

/** Returns the items of a share. By default, that is the one in `$TEST_SHARE`, or else the whole. */
export const shareOf = (items, { number, count } = parseShare(process.env.TEST_SHARE ?? '1/1')) =>
  items.filter((_, index) => index % count === number - 1);

/** Splits a share in two. */
export const halvesOf = ({ number, count }) =>
  [number, number + count].map((half) => ({ number: half, count: 2 * count }));
