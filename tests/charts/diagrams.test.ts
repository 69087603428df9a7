/** Every statechart has a readable diagram, and words in both languages. */
import { describe, expect, it } from 'vitest';
import {
  type ChartLayout,
  overlaps,
  segmentsOf,
  textWidth,
} from '../../src/app/workspace/statecharts/layout.ts';
import { layoutOf } from '../../src/app/workspace/statecharts/layouts.ts';
import { placements } from '../../src/app/workspace/statecharts/placements.ts';
import type { Box } from '../../src/scene/geometry.ts';
import { chartMessages, dictionaryOf } from '../../src/app/workspace/statecharts/dictionary.ts';
import { chartsByComponent, chartsOfSubject } from '../../src/lesson/chart-subjects.ts';
import { shapeOf } from '../../src/views/diagrams/statechart/shape.ts';
import { charts } from '../../src/world/chart-list.ts';

const shapes = charts.map(({ machine }) => shapeOf(machine));

const pairsOf = <T>(list: readonly T[]): [T, T][] =>
  list.flatMap((first, index) => list.slice(index + 1).map((second): [T, T] => [first, second]));

/** Returns the points where two arrows cross. Arrows to the same state join instead. */
function crossingsOf({ edges }: ChartLayout): Set<string> {
  const pairs = pairsOf(edges).filter(([a, b]) => a.to !== b.to);
  return new Set(
    pairs.flatMap(([a, b]) =>
      segmentsOf(a.points).flatMap((first) =>
        segmentsOf(b.points)
          .filter((second) => overlaps(first, second))
          .map((second) => `${Math.max(first.x, second.x)},${Math.max(first.y, second.y)}`),
      ),
    ),
  );
}

const isOnBorder = ({ x, y, width, height }: Box, point: { x: number; y: number }): boolean =>
  overlaps(
    { x: x - 1, y: y - 1, width: width + 2, height: height + 2 },
    { ...point, width: 0, height: 0 },
  );

describe.each(shapes)('the chart $id', (shape) => {
  it.each([
    ['en', false, false],
    ['zh', true, false],
    ['en', false, true],
    ['zh', true, true],
  ])(
    'is drawn without overlaps and with few crossings (%s, wide: %s, low: %s)',
    (language, isWide, isLow) => {
      const layout = layoutOf(shape, language, isWide, isLow);
      const { states, edges, bounds } = layout;
      const boxOf = (id: string) => states.find((state) => state.id === id)!;
      const boxes = [...states, ...edges.flatMap(({ label }) => label ?? [])];
      expect(pairsOf(boxes).filter(([a, b]) => overlaps(a, b))).toEqual([]);
      const lines = edges.flatMap(({ points }) => segmentsOf(points));
      expect(boxes.filter((box) => lines.some((line) => overlaps(box, line)))).toEqual([]);
      for (const { from, to } of shape.arrows.filter((arrow) => arrow.from !== arrow.to)) {
        const edge = edges.find((each) => each.to === to && [from, '*'].includes(each.from));
        expect(isOnBorder(boxOf(to), edge!.points.at(-1)!), `${from} → ${to}`).toBe(true);
        expect(edge!.from === '*' || isOnBorder(boxOf(from), edge!.points[0]!)).toBe(true);
      }
      expect(edges.filter(({ from, label }) => from === '*' && !label)).toEqual([]);
      expect(crossingsOf(layout).size).toBeLessThanOrEqual(2);
      if (!isWide) expect(bounds.width).toBeLessThanOrEqual(390);
      // The main pane's height in a 1366x650 window, below the frame's controls.
      if (isLow) expect(bounds.height).toBeLessThanOrEqual(307);
    },
  );

  it('places every state, so that the first column can be read from the top', () => {
    const rows = placements[shape.id]!.map((row) => row.split(' '));
    const placed = rows.flat().filter((id) => id !== '.');
    expect(placed.toSorted()).toEqual(shape.states.map(({ id }) => id).toSorted());
    const column = rows.map(([first]) => first).filter((id) => id !== '.');
    expect(column[0]).toBe(shape.states[0]!.id);
    const isReachedFromAbove = (id: string | undefined, row: number) =>
      row === 0 ||
      shape.arrows.some(({ from, to }) => to === id && column.slice(0, row).includes(from));
    expect(column.filter((id, row) => !isReachedFromAbove(id, row))).toEqual([]);
  });

  it.each(['en', 'zh'] as const)(
    'names and explains itself, each state and each event (%s)',
    (language) => {
      const words = dictionaryOf(shape.id, language);
      const explained = [
        words,
        ...shape.states.map(({ id }) => words.state(id)),
        ...shape.arrows.map(({ event, to }) => words.event(event, to)),
      ];
      const sentence = language === 'zh' ? /\p{Script=Han}.*。$/u : /^[ -~]+\.$/;
      expect(explained.filter(({ name, about }) => name === '' || !sentence.test(about))).toEqual(
        [],
      );
      expect(words.instances).not.toBe('');
      const names = shape.states.map(({ id }) => words.state(id).name);
      // A box also holds the number of entries.
      expect(names.filter((name) => textWidth(name, 12.5) > 104)).toEqual([]);
      expect(new Set(names).size).toBe(names.length);
    },
  );

  it('has no words for states or events that do not exist', () => {
    const { states, events } = chartMessages.en.charts[shape.id]!;
    const known = shape.arrows.flatMap(({ event, to }) => [event, `${event} → ${to}`]);
    expect(Object.keys(events).filter((key) => !known.includes(key))).toEqual([]);
    expect(Object.keys(states)).toHaveLength(shape.states.length);
  });
});

it.each(['scheduler-pod', 'work-queue-key', 'api-request', 'service-connection', 'flannel-peer'])(
  'labels the main path of %s',
  (id) => {
    const { edges } = layoutOf(
      shapes.find((shape) => shape.id === id)!,
      'en',
      false,
    );
    const column = placements[id]!.map((row) => row.split(' ')[0]);
    const path = edges.filter(
      ({ from, to }) => column.includes(from) && column[column.indexOf(from) + 1] === to,
    );
    expect(path.length).toBeGreaterThan(1);
    expect(path.filter(({ label }) => label === undefined)).toEqual([]);
  },
);

it('every chart belongs to a component or a node, so that it can be selected', () => {
  const selectable = new Set([
    ...Object.values(chartsByComponent).flat(),
    ...chartsOfSubject('Node', ''),
  ]);
  expect([...selectable].toSorted()).toEqual(shapes.map(({ id }) => id).toSorted());
});
