/** Chooses the part of a file that a low editor shows first. */

const escaped = (text: string): string => text.replaceAll(/[^\w\s]/g, String.raw`\$&`);

/**
 * Returns the first of the `rows` lines that contain the most of a lesson's quoted terms, counted
 * from 1. A term counts less if many lines have it. Other things equal, a Pod's containers are
 * more useful than its metadata.
 */
export function firstLineFor(text: string, terms: readonly string[], rows: number): number {
  const lines = text.trimEnd().split('\n');
  const weights = lines.map((line): number =>
    /^\s*(- )?(containers|image):/.test(line) ? 0.2 : 0,
  );
  for (const term of new Set(terms)) {
    if (term === '') continue;
    const word = new RegExp(String.raw`(^|[^\w-])${escaped(term)}(?![\w-])`);
    const found = lines.flatMap((line, index) => (word.test(line) ? index : []));
    for (const index of found) {
      // The names of the object and of the file are quoted often, but are rarely the subject.
      const isHeader = /^(#|kind:|apiVersion:| {2}name(space)?:)/.test(lines[index] ?? '');
      weights[index] = (weights[index] ?? 0) + (isHeader ? 0.1 : 1) / found.length ** 2;
    }
  }
  // A key in the last rows does not count, because its value would be out of view.
  const last = Math.max(0, lines.length - rows);
  const scores = Array.from({ length: last + 1 }, (_, top) =>
    weights.slice(top, top + rows - (top === last ? 0 : 3)).reduce((sum, each) => sum + each, 0),
  );
  const best = scores.reduce((most, score) => Math.max(most, score), 0);
  const isBest = (score: number): boolean => score > best - 0.01;
  if (isBest(scores[0] ?? 0)) return 1;
  // Of equal choices, the last shows the most of what follows the terms.
  let top = scores.findIndex(isBest);
  while (top < last && isBest(scores[top + 1] ?? 0)) top += 1;
  return top + 1;
}

/** Returns the first line that differs, counted from 1. */
export function firstChangedLine(before: string, after: string): number {
  const [old, lines] = [before.split('\n'), after.split('\n')];
  return lines.findIndex((line, index) => line !== old[index]) + 1 || lines.length;
}
