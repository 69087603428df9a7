/** The replacement of the characters from `start` to `end`. */
export interface TextChange {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const isLowSurrogate = (text: string, index: number): boolean =>
  /[\udc00-\udfff]/.test(text.charAt(index));

/** Returns the smallest change from one text to another that includes the offsets `from` to `to`. */
export function findChange(before: string, after: string, from = Infinity, to = 0): TextChange {
  const growth = after.length - before.length;
  let [start, end] = [0, before.length];
  while (start < Math.min(from, end) && before[start] === after[start]) start += 1;
  while (end > Math.max(to, start, start - growth) && before[end - 1] === after[end + growth - 1])
    end -= 1;
  if (isLowSurrogate(before, start)) start -= 1;
  if (isLowSurrogate(before, end)) end += 1;
  return { start, end, text: after.slice(start, end + growth) };
}
