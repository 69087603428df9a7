/** Finds the shapes that a group can take when its rows wrap. */
import { brokenAt, lineWidths } from './break-lines.ts';
import { transposed } from './line-up.ts';
import type { Group, Item } from './picture.ts';
import type { Size } from './text-size.ts';

type Measure = (item: Item) => Size;

/** Returns an item's useful shapes, from the widest to the narrowest. Each is taller than the one before. */
export function wrappingsOf<T extends Item>(item: T, measure: Measure): T[];
export function wrappingsOf(item: Item, measure: Measure): Item[] {
  if (item.type !== 'group') return [item];
  const shapes = shapesOf(item, measure);
  if (shapes.length === 1) return shapes;
  let lowest = Infinity;
  return shapes
    .toSorted(
      (a, b) => measure(a).width - measure(b).width || measure(a).height - measure(b).height,
    )
    .filter((shape) => measure(shape).height < lowest && (lowest = measure(shape).height) >= 0)
    .reverse();
}

function shapesOf(group: Group, measure: Measure): Group[] {
  if (group.wraps === 'lines') return lineWidths.map((width) => brokenAt(group, width, measure));
  const choicesIn = ({ items }: Group): Item[][] => items.map((each) => wrappingsOf(each, measure));
  if (group.linesUp)
    return columnCounts(group)
      .map((columns) => transposed(group, columns))
      .flatMap((shape) => {
        const choices = choicesIn(shape);
        // A table is wider than its widest row, so it gains from narrowing the others too.
        const narrowest = { ...shape, items: choices.flatMap((each) => each.slice(-1)) };
        return [...narrowings(shape, choices, measure), narrowest];
      });
  const choices = choicesIn(group);
  if (!group.wraps && choices.every(({ length }) => length === 1))
    return [{ ...group, items: choices.flat() }];
  if (group.isSequence) return sequenceNarrowings(group, choices, measure);
  return columnCounts(group).flatMap((columns) =>
    narrowings({ ...group, columns }, choices, measure),
  );
}

/** A sequence has no cells. Its rows break at one width, which counts once for each gap between lifelines that they cross. */
const sequenceNarrowings = (group: Group, choices: readonly Item[][], measure: Measure): Group[] =>
  lineWidths.map((width) => ({
    ...group,
    items: choices.flatMap((shapes) => {
      const [from, to] = (shapes[0]?.type === 'group' && shapes[0].between) || [0, 0];
      const room = width * Math.max(1, Math.abs(to - from));
      return shapes.find((shape) => measure(shape).width <= room) ?? shapes.slice(-1);
    }),
  }));

function columnCounts({ wraps, columns, items: { length } }: Group): number[] {
  if (wraps === undefined || length < 2) return [columns];
  // Rows of equal length: five items have 5, 3, 2 or 1 columns.
  const even = Array.from({ length }, (_, rows) => Math.ceil(length / (rows + 1)));
  return [...new Set([columns, ...(wraps === 'whole' ? [length, 1] : even)])];
}

/** Starts with each item's widest shape, and keeps narrowing the column for which that costs the least height. */
function narrowings(group: Group, choices: readonly Item[][], measure: Measure): Group[] {
  const shapeOf = (picks: readonly number[]): Group => ({
    ...group,
    items: picks.flatMap((pick, index) => turned(choices[index]?.[pick], group.columns) ?? []),
  });

  /** Returns the picks that make one column narrower, if all of its widest items can be. */
  function narrowed(picks: readonly number[], shape: Group, column: number): number[] | undefined {
    const widths = shape.items.map((item, index) =>
      index % group.columns === column ? measure(item).width : -1,
    );
    const widest = Math.max(0, ...widths);
    const next = picks.map((pick, index) => (widths[index] === widest ? pick + 1 : pick));
    const isPossible = next.every((pick, index) => pick < (choices[index]?.length ?? 0));
    return isPossible && widths.includes(widest) ? next : undefined;
  }

  const shapes: Group[] = [];
  let picks: number[] | undefined = choices.map(() => 0);
  while (picks) {
    const [current, shape]: [number[], Group] = [picks, shapeOf(picks)];
    shapes.push(shape);
    picks = Array.from({ length: group.columns }, (_, column) => narrowed(current, shape, column))
      .flatMap((next) => (next ? { next, height: measure(shapeOf(next)).height } : []))
      .toSorted((a, b) => a.height - b.height)[0]?.next;
  }
  return shapes;
}

/** The space for an arrow of a chain runs the way that its group does, and a layer the other way. */
function turned(item: Item | undefined, columns: number): Item | undefined {
  if (item?.type === 'group' && item.liesAcross)
    return { ...item, columns: columns === 1 ? item.items.length : 1 };
  return item?.type === 'space' && item.axis ? { ...item, axis: columns === 1 ? 'y' : 'x' } : item;
}
