/**
 * Computes the edits between two lists of lines, as GNU diff does. The `diff` library finds the
 * shortest edit script (Myers). Ambiguous changes are placed as in diffutils' analyze.c
 * (shift_boundaries).
 */
import { diffArrays } from 'diff/lib/diff/array.js';

/** A line that is kept, deleted or inserted. */
export interface Edit {
  readonly sign: ' ' | '-' | '+';
  readonly line: string;
  /** The number of lines before it on each side. */
  readonly before: number;
  readonly after: number;
}

/**
 * Beyond this edit distance the search stops, and all lines between the common ends are one change.
 */
const maxEditLength = 3_000;

interface Side {
  readonly lines: readonly string[];
  /** 1 for each line that the other side does not have. */
  readonly changed: Uint8Array;
}

const sideOf = (lines: readonly string[]): Side => ({
  lines,
  changed: new Uint8Array(lines.length),
});

/**
 * Splits a file into lines. A last line without a newline gets diff's marker, so that it differs.
 */
export function splitForDiff(text: string): readonly string[] {
  const lines = text.split('\n');
  const rest = lines.pop() ?? '';
  return rest === '' ? lines : [...lines, `${rest}\n\\ No newline at end of file`];
}

/** @param keyOf returns the part of a line that is compared. */
export function editScript(
  before: readonly string[],
  after: readonly string[],
  keyOf = (line: string) => line,
): readonly Edit[] {
  const [a, b] = [sideOf(before.map(keyOf)), sideOf(after.map(keyOf))];
  markChanges(a, b);
  shiftBoundaries(a, b.changed);
  shiftBoundaries(b, a.changed);
  const edits: Edit[] = [];
  let [i, j] = [0, 0];
  while (i < before.length || j < after.length) {
    const at = { before: i, after: j };
    if (a.changed[i] === 1) edits.push({ sign: '-', line: before[i++] ?? '', ...at });
    else if (b.changed[j] === 1) edits.push({ sign: '+', line: after[j++] ?? '', ...at });
    else {
      edits.push({ sign: ' ', line: before[i++] ?? '', ...at });
      j += 1;
    }
  }
  return edits;
}

function markChanges(a: Side, b: Side): void {
  const most = Math.min(a.lines.length, b.lines.length);
  let head = 0;
  while (head < most && a.lines[head] === b.lines[head]) head += 1;
  let tail = 0;
  while (tail < most - head && a.lines.at(-1 - tail) === b.lines.at(-1 - tail)) tail += 1;
  const [left, right] = [sharedLines(a, b, head, tail), sharedLines(b, a, head, tail)];
  const text = ({ lines }: Side, places: readonly number[]) => places.map((i) => lines[i] ?? '');
  const parts = diffArrays(text(a, left), text(b, right), { maxEditLength });
  if (parts === undefined) {
    for (const i of left) a.changed[i] = 1;
    for (const i of right) b.changed[i] = 1;
    return;
  }
  let [i, j] = [0, 0];
  for (const { removed, added, count } of parts) {
    for (let n = 0; n < count; n += 1) {
      if (removed) a.changed[left[i + n] ?? -1] = 1;
      if (added) b.changed[right[j + n] ?? -1] = 1;
    }
    if (!added) i += count;
    if (!removed) j += count;
  }
}

/**
 * Returns the indexes of the middle lines that the other side also has. Marks the rest as changed.
 */
// oxlint-disable-next-line max-params -- two sides, and what they share at both ends
function sharedLines(own: Side, other: Side, head: number, tail: number): readonly number[] {
  const known = new Set(other.lines.slice(head, other.lines.length - tail));
  const places: number[] = [];
  for (let i = head; i < own.lines.length - tail; i += 1) {
    if (known.has(own.lines[i] ?? '')) places.push(i);
    else own.changed[i] = 1;
  }
  return places;
}

/**
 * Moves each run of changed lines as GNU diff does: down as far as possible, merging with runs that
 * it meets, or to the matching change on the other side if there is one.
 */
function shiftBoundaries({ lines, changed }: Side, other: Uint8Array): void {
  let [i, j] = [0, 0];
  const skip = (step: 1 | -1) => {
    j += step;
    while (other[j] === 1) j += step;
  };
  for (;;) {
    for (; i < lines.length && changed[i] === 0; i += 1) {
      while (other[j] === 1) j += 1;
      j += 1;
    }
    if (i === lines.length) return;
    let start = i;
    while (changed[i] === 1) i += 1;
    while (other[j] === 1) j += 1;
    const up = () => {
      changed[--start] = 1;
      changed[--i] = 0;
      skip(-1);
    };
    let length: number;
    let counterpart: number;
    do {
      length = i - start;
      while (start > 0 && lines[start - 1] === lines[i - 1]) {
        up();
        while (changed[start - 1] === 1) start -= 1;
      }
      counterpart = other[j - 1] === 1 ? i : Infinity;
      while (i < lines.length && lines[start] === lines[i]) {
        changed[start++] = 0;
        changed[i++] = 1;
        while (changed[i] === 1) i += 1;
        const from = j + 1;
        skip(1);
        if (j > from) counterpart = i;
      }
    } while (length !== i - start);
    while (counterpart < i) up();
  }
}
