/** Positions nodes of known sizes: components in aligned columns, inside their namespaces' boxes. */
import { type Box, overlaps, type Point } from '../geometry.ts';
import type { Component } from './components.ts';
import { moved, type Size } from './glyph.ts';
import { COLUMN, type GraphNode, groupBy, isEntry } from './graph.ts';

export interface Arrangement {
  /** Whether references point down instead of to the right. */
  readonly isVertical: boolean;
  /** The number of tables over which a namespace's components are spread. */
  readonly tables: number;
  /** The width at which tables and namespaces wrap. */
  readonly width: number;
  readonly columnGap: number;
  readonly rowGap: number;
}

export interface SectionContent {
  readonly key: string;
  readonly titleWidth: number;
  readonly components: readonly Component[];
}

type KeyedBox = Box & { readonly key: string };

export interface Block extends Size {
  readonly boxes: readonly KeyedBox[];
}

type SizeOf = (node: GraphNode) => Size;

export const SECTION_PADDING = 8;
const TITLE_HEIGHT = 22;
/** The room for the lines of calls, left of the Services. An entry's column also gives it. */
const CALL_GUTTER = 16;

const transposed = <Item extends Size>(item: Item): Item => ({
  ...item,
  width: item.height,
  height: item.width,
});
export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Returns the tops of boxes that keep their order, do not overlap, and are nearest to their wanted tops. */
export function separate(wanted: readonly number[], heights: readonly number[]): number[] {
  const runs: { top: number; height: number; offsets: number[] }[] = [];
  wanted.forEach((top, index) => {
    let run = { top, height: heights[index] ?? 0, offsets: [0] };
    for (let last = runs.at(-1); last && last.top + last.height > run.top; last = runs.at(-1)) {
      const { height } = last;
      const offsets = [...last.offsets, ...run.offsets.map((offset) => offset + height)];
      const total = last.top * last.offsets.length + (run.top - height) * run.offsets.length;
      run = { top: total / offsets.length, height: height + run.height, offsets };
      runs.pop();
    }
    runs.push(run);
  });
  return runs.flatMap(({ top, offsets }) => offsets.map((offset) => top + offset));
}

/** Stacks a component's tallest column, and centres the other nodes on their neighbours within its height. */
function alignRows(
  { columns, neighbours }: Component,
  sizeOf: SizeOf,
  gap: number,
): { tops: Map<GraphNode, number>; height: number } {
  const heightOf = (node: GraphNode): number => sizeOf(node).height + gap;
  const all = [...columns.values()];
  const totals = all.map((nodes) => sum(nodes.map(heightOf)));
  const height = Math.max(...totals);
  const tallest = totals.indexOf(height);
  const tops = new Map<GraphNode, number>();
  for (const nodes of [...all.slice(tallest), ...all.slice(0, tallest).reverse()]) {
    const heights = nodes.map(heightOf);
    let centre = 0;
    const wanted = nodes.map((node) => {
      const placed = (neighbours.get(node) ?? []).filter((each) => tops.has(each));
      if (placed.length > 0)
        centre =
          sum(placed.map((each) => (tops.get(each) ?? 0) + heightOf(each) / 2)) / placed.length;
      return centre - heightOf(node) / 2;
    });
    const slack = height - sum(heights);
    let least = 0;
    separate(wanted, heights).forEach((top, index) => {
      tops.set(nodes[index] as GraphNode, Math.max(least, Math.min(least + slack, top)));
      least += heights[index] ?? 0;
    });
  }
  return { tops, height };
}

/** Sets components below each other, with the same kinds in the same columns. */
function table(
  components: readonly Component[],
  sizeOf: SizeOf,
  { columnGap, rowGap, isVertical }: Arrangement,
): Block {
  const turned: SizeOf = isVertical ? (node) => transposed(sizeOf(node)) : sizeOf;
  const tops = new Map<GraphNode, number>();
  let y = 0;
  for (const component of components) {
    const rows = alignRows(component, turned, rowGap);
    for (const [node, top] of rows.tops) tops.set(node, y + top);
    y += rows.height;
  }
  const boxes: KeyedBox[] = [];
  const hasGutter =
    components.some(({ hasCaller }) => hasCaller) && ![...tops.keys()].some(isEntry);
  let x = hasGutter ? CALL_GUTTER : 0;
  for (const [, nodes] of [...groupBy(tops.keys(), ({ column }) => column)].sort(
    ([a], [b]) => a - b,
  )) {
    const widest = Math.max(...nodes.map((node) => turned(node).width));
    for (const node of nodes) {
      const { width, height } = sizeOf(node);
      const [key, top] = [node.key, tops.get(node) ?? 0];
      boxes.push(
        isVertical
          ? { key, x: top, y: x, width, height }
          : { key, x, y: top, width: node.pod ? width : widest, height },
      );
    }
    x += widest + columnGap;
  }
  const block = { boxes, width: x - columnGap, height: y - rowGap };
  return isVertical ? transposed(block) : block;
}

/** Puts each block at the highest free corner within a width. */
export function pack(blocks: readonly Block[], width: number, gap: Point): Block {
  const taken: Box[] = [];
  const boxes: KeyedBox[] = [];
  let corners: Point[] = [];
  let [right, bottom] = [0, 0];
  for (const block of blocks) {
    const at = ({ x, y }: Point): Box => ({
      x,
      y,
      width: block.width + gap.x,
      height: block.height + gap.y,
    });
    const free = corners
      .map(at)
      .find((box) => box.x + block.width <= width && !taken.some((other) => overlaps(box, other)));
    const box = free ?? at({ x: 0, y: bottom });
    taken.unshift(box);
    boxes.push(...moved(block.boxes, box));
    right = Math.max(right, box.x + box.width);
    bottom = Math.max(bottom, box.y + box.height);
    // Corners above this block are dropped, which keeps the reading order.
    corners = [...corners, { x: box.x + box.width, y: box.y }, { x: box.x, y: box.y + box.height }]
      .filter(({ y }) => y >= box.y)
      .sort((a, b) => a.y - b.y || a.x - b.x);
  }
  return { boxes, width: Math.max(0, right - gap.x), height: Math.max(0, bottom - gap.y) };
}

/** Whether a component is a row of a table. Single Pods, Jobs and cards fill the room that is left. */
export const isRow = ({ nodes }: Component): boolean =>
  nodes.some(
    (node) =>
      node.service ??
      (isEntry(node) ||
        (nodes.length > 1
          ? node.column <= COLUMN.workload
          : node.owner && !node.kind.endsWith('Job'))),
  );

function arrangeSection(
  { key, titleWidth, components }: SectionContent,
  sizeOf: SizeOf,
  arrangement: Arrangement,
): Block {
  const rows = components.filter(isRow);
  const perTable = Math.max(1, Math.ceil(rows.length / arrangement.tables));
  const parts = [
    ...groupBy(rows, (row) => Math.floor(rows.indexOf(row) / perTable)).values(),
    ...components.filter((each) => !isRow(each)).map((each) => [each]),
  ];
  const blocks = parts.map((part) => table(part, sizeOf, arrangement));
  const content = pack(blocks, arrangement.width - 2 * SECTION_PADDING, {
    x: 16,
    y: arrangement.rowGap + 2,
  });
  const size = {
    width: Math.max(titleWidth, content.width) + 2 * SECTION_PADDING,
    height: TITLE_HEIGHT + content.height + SECTION_PADDING,
  };
  return {
    ...size,
    boxes: [
      { key, x: 0, y: 0, ...size },
      ...moved(content.boxes, { x: SECTION_PADDING, y: TITLE_HEIGHT }),
    ],
  };
}

export const arrange = (
  sections: readonly SectionContent[],
  sizeOf: SizeOf,
  arrangement: Arrangement,
): Block =>
  pack(
    sections.map((section) => arrangeSection(section, sizeOf, arrangement)),
    arrangement.width,
    { x: 12, y: 6 },
  );
