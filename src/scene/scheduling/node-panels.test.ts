import { expect, it } from 'vitest';
import type { SchedulingData } from '../../worker/protocol.ts';
import { compose } from '../compose.ts';
import { ENGLISH } from '../fixtures/english.ts';
import { manyPods } from '../fixtures/sample-states.ts';
import { type Box, overlaps } from '../geometry.ts';
import { applyUpdate, emptyModel } from '../model.ts';
import { schedulingAnnotation } from './node-panels.ts';

it.each([
  [2, 820, 560],
  [2, 1006, 290],
  [2, 390, 330],
  [10, 820, 560],
  [100, 820, 560],
])('each of %i workers has a panel that covers no Pod at %i x %i', (count, width, height) => {
  const model = applyUpdate(emptyModel(), manyPods(2 * count, count));
  const amounts = (cpu: number) => ({ cpu, memory: cpu * 2 ** 20 });
  const nodes = Array.from({ length: count }, (_, index) => ({
    machine: `worker-${index + 1}`,
    reasons: index % 2 === 0 ? [] : ['Insufficient cpu'],
    ...{ score: 400, requested: amounts(1900), allocatable: amounts(2000), used: amounts(9000) },
  }));
  const data = { nodes, requests: amounts(9000), chosen: 'worker-1' } as unknown as SchedulingData;
  const annotation = schedulingAnnotation(data, {
    memory: 'memory',
    used: 'used',
    verdict: () => ['passed'],
  });
  const viewport = { width, height, scale: 1, view: { x: 0, y: 0, width, height } };
  const frame = compose(model, viewport, { expanded: new Set(), messages: ENGLISH, annotation });
  const { figures = [] } = frame.annotated ?? {};
  expect(figures).toHaveLength(count);
  if (count === 2 && width > 800)
    expect(figures[1]?.shapes.map(({ words }) => words).join(' ')).toContain('m > 2000m');
  const contents = [...frame.pods.map(({ box }) => box), ...frame.dots];
  for (const { key, shapes } of figures) {
    const machine = frame.places.get(key)!;
    const boxes = shapes.filter((shape) => shape.tag === 'rect' && shape['class'] !== 'winner');
    for (const box of boxes as unknown as Box[]) {
      expect(box.x + box.width).toBeLessThan(machine.x + machine.width);
      expect(box.y).toBeGreaterThan(machine.y);
      expect(contents.filter((other) => overlaps(box, other))).toEqual([]);
    }
  }
});
