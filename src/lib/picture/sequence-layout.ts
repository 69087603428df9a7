/** Places the heads, rows and lifelines of a sequence diagram. */
import type { Group, Item } from './picture.ts';
import type { Rectangle, Shape } from './shapes.ts';
import type { Size } from './text-size.ts';

type Cell = readonly [Item, Rectangle];

const headGap = 10;
/** The room between a row's text and the lifelines at its ends. */
const inset = 12;
/** A row's arrow runs in the gap below it. */
const rowGap = 9;
const shortestLifeline = 24;

const spanOf = (item: Item): readonly [number, number] => {
  const [from, to] = (item.type === 'group' && item.between) || [0, 0];
  return [Math.min(from, to), Math.max(from, to)];
};

/** Moves each lifeline to the right until its head and the rows that end at it have room. */
export function layOutSequence(
  { items, columns }: Group,
  sizeOf: (item: Item) => Size,
  corner = { x: 0, y: 0 },
): { readonly size: Size; readonly cells: Cell[] } {
  const [heads, rows] = [items.slice(0, columns), items.slice(columns)];
  const halves = heads.map((head) => sizeOf(head).width / 2);
  const lines: number[] = [];
  const lineAt = (index: number): number => lines[index] ?? 0;
  for (const [index, half] of halves.entries()) {
    const afterHead = index === 0 ? 0 : lineAt(index - 1) + (halves[index - 1] ?? 0) + headGap;
    const afterRows = rows.map((row) => {
      const [[first, last], { width }] = [spanOf(row), sizeOf(row)];
      if (last !== index) return 0;
      return first === last ? width / 2 : lineAt(first) + width + 2 * inset;
    });
    lines.push(Math.max(afterHead + half, ...afterRows));
  }
  const headHeight = Math.max(...heads.map((head) => sizeOf(head).height));
  const cells = heads.map((head, index): Cell => {
    const { width } = sizeOf(head);
    return [head, { x: lineAt(index) - width / 2, y: 0, width, height: headHeight }];
  });
  let y = headHeight + 5;
  for (const row of rows) {
    const [[first, last], size] = [spanOf(row), sizeOf(row)];
    cells.push([row, { ...size, x: (lineAt(first) + lineAt(last) - size.width) / 2, y }]);
    y += size.height + rowGap;
  }
  return {
    size: {
      width: Math.max(...cells.map(([, { x, width }]) => x + width)),
      height: Math.max(y + 2, headHeight + shortestLifeline),
    },
    cells: cells.map(([item, cell]) => [
      item,
      { ...cell, x: cell.x + corner.x, y: cell.y + corner.y },
    ]),
  };
}

/** Returns the line below each head. It is interrupted where a row's text crosses it. */
export function lifelinesOf({ columns }: Group, cells: readonly Cell[], area: Rectangle): Shape[] {
  return cells.slice(0, columns).map(([{ id: head = '' }, box]) => {
    const x = Math.round(box.x + box.width / 2);
    const breaks = cells
      .slice(columns)
      .filter(([, row]) => row.x < x && x < row.x + row.width)
      .map(([, row]) => `V${row.y}M${x},${row.y + row.height}`);
    return {
      type: 'link',
      id: `${head}.lifeline`,
      part: { from: head, to: head, style: 'relation', tone: 'quiet' },
      line: `M${x},${box.y + box.height}${breaks.join('')}V${area.y + area.height}`,
      head: '',
      x,
      y: area.y,
      width: 0,
      height: 0,
    };
  });
}
