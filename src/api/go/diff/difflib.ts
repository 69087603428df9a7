/**
 * The unified diff of go-difflib. It keeps the longest common run of lines and repeats that on both
 * sides of it, so its hunks can differ from those of `diff -u`.
 */
import type { Edit } from '../../../lib/diff/edit-script.ts';
import { hunksOf, hunkText, unifiedDiff } from '../../../lib/diff/unified-diff.ts';

/** A line number in each of the two texts. */
type Position = readonly [before: number, after: number];

/** Longer texts get an ordinary diff, because this search can take cubic time. */
const maxLines = 3_000;

export function difflibDiff(beforeText: string, afterText: string): string {
  const [before, after] = [beforeText.split('\n'), afterText.split('\n')];
  if (Math.max(before.length, after.length) > maxLines)
    return unifiedDiff(`${beforeText}\n`, `${afterText}\n`);
  const places = rareLines(after);
  const edits: Edit[] = [];
  const add = (sign: Edit['sign'], i: number, j: number) =>
    edits.push({ sign, line: (sign === '+' ? after[j] : before[i]) ?? '', before: i, after: j });

  function compare(from: Position, to: Position): void {
    let [i, j, size] = longestRun(before, places, from, to);
    while (i > from[0] && j > from[1] && before[i - 1] === after[j - 1])
      [i, j, size] = [i - 1, j - 1, size + 1];
    while (i + size < to[0] && j + size < to[1] && before[i + size] === after[j + size]) size++;
    if (size === 0) {
      for (; i < to[0]; i++) add('-', i, j);
      for (; j < to[1]; j++) add('+', i, j);
      return;
    }
    compare(from, [i, j]);
    for (let step = 0; step < size; step++) add(' ', i + step, j + step);
    compare([i + size, j + size], to);
  }

  compare([0, 0], [before.length, after.length]);
  return hunksOf(edits, 3).map(hunkText).join('');
}

/** Returns where each line occurs. From 200 lines on, those that make up over 1% are left out. */
function rareLines(lines: readonly string[]): ReadonlyMap<string, readonly number[]> {
  const places = new Map(lines.map((line): [string, number[]] => [line, []]));
  lines.forEach((line, index) => places.get(line)?.push(index));
  const most = lines.length < 200 ? Infinity : lines.length / 100 + 1;
  return new Map([...places].filter(([, found]) => found.length <= most));
}

/** Returns the first of the longest runs of rare lines that both ranges have. */
function longestRun(
  before: readonly string[],
  places: ReadonlyMap<string, readonly number[]>,
  from: Position,
  to: Position,
): [before: number, after: number, size: number] {
  let best: [number, number, number] = [...from, 0];
  let sizes = new Map<number, number>();
  for (let i = from[0]; i < to[0]; i++) {
    const earlier = sizes;
    sizes = new Map();
    for (const j of places.get(before[i] ?? '') ?? []) {
      if (j < from[1] || j >= to[1]) continue;
      const size = (earlier.get(j - 1) ?? 0) + 1;
      sizes.set(j, size);
      if (size > best[2]) best = [i - size + 1, j - size + 1, size];
    }
  }
  return best;
}
