/** Breaks a row of texts into lines, like a paragraph. */
import { row } from './items.ts';
import type { Group, Item } from './picture.ts';
import { gapOf } from './spacing.ts';
import type { Size } from './text-size.ts';

/** The pixels at which lines may break. None is longer than the first. */
export const lineWidths = [520, 360, 270, 200, 150, 110] as const;

/** Returns a column of lines that are at most so wide. A longer text breaks at its spaces, unless it is translated. */
export function brokenAt(group: Group, width: number, measure: (item: Item) => Size): Group {
  const [gap] = gapOf(group);
  const lines: Item[][] = [];
  let used = Infinity;
  for (const whole of group.items.flatMap((item) => piecesOf(item, width, measure))) {
    used += gap + measure(whole).width;
    if (used <= width) lines.at(-1)?.push(whole);
    else {
      lines.push([whole]);
      used = measure(whole).width;
    }
  }
  const items = lines.map((line) => row(line, { gap, align: group.align }));
  return { ...group, columns: 1, gap: 0, wraps: undefined, items };
}

function piecesOf(item: Item, width: number, measure: (item: Item) => Size): Item[] {
  if (item.type !== 'text' || typeof item.text !== 'string' || item.badge) return [item];
  const [first = '', ...words] = item.text.split(' ');
  const pieces = [first];
  for (const word of words) {
    const longer = `${pieces.at(-1)} ${word}`;
    if (measure({ ...item, text: longer }).width > width) pieces.push(word);
    else pieces[pieces.length - 1] = longer;
  }
  return pieces.map((text) => ({ ...item, text }));
}
