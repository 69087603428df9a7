import { expect, test } from 'vitest';
import { applyUpdate, emptyModel } from '../../scene/model.ts';
import { DiagramHarness } from '../../views/diagrams/testing.ts';
import { nodeHoursIn } from '../../views/provider-views.ts';
import { SentViews } from '../playback/sent-views.ts';
import type { ViewUpdate } from '../protocol.ts';
import { applyChanges, type Cells, viewsOf } from './cells.ts';
import { ViewCapture } from './view-capture.ts';

const world = new DiagramHarness('cloud');
const { engine } = world;
const [model, sent] = [emptyModel(), new SentViews()];
const capture = new ViewCapture(engine.observer);
const cells: Cells = new Map();
const first = ['control-plane', 'laptop', 'worker-1', 'worker-2', 'worker-3'];
const kept: ViewUpdate[] = [];

const names = (): string[] => [...model.machines.keys()].toSorted();

function show(reset = false): void {
  applyUpdate(model, sent.omitKnown(engine.observer.update(engine.now, reset)));
  applyChanges(cells, capture.read(undefined));
  kept.push(viewsOf(cells, engine.now));
}

test('the page has a machine only while it exists', () => {
  show(true);
  expect(names()).toEqual(first);
  world.run('nodepool resize 2 --zone zone-a', 'sleep 120');
  show();
  expect(model.machines.get('worker-4')).toMatchObject({ zone: 'zone-a', nodeStatus: 'Ready' });
  world.run('nodepool resize 1 --zone zone-a', 'sleep 120');
  show();
  expect(names()).toHaveLength(first.length);
  expect([...model.machines.values()].filter(({ nodeStatus }) => nodeStatus)).toHaveLength(3);
  expect([...engine.observer.machines.keys()].toSorted()).toEqual(names());
});

test('a jump to kept views adds and removes machines', () => {
  const last = names();
  const [before, during, after] = kept.map((views) => () => {
    applyUpdate(model, sent.jumpTo(views));
    return names();
  });
  expect(during?.()).toEqual([...first, 'worker-4']);
  expect(before?.()).toEqual(first);
  expect(after?.()).toEqual(last);
});

test('the narration attributes the machine to the provider', () => {
  const story = engine.observer.narrator.all.filter(({ did }) => /machine|power|erased/.test(did));
  expect(story.map(({ by, did }) => `${by} ${did}`)).toEqual([
    'provider machine-created',
    'provider machine-deleted',
  ]);
});

test('node-hours count each node for as long as it existed', () => {
  const counts = engine.observer.provider?.nodeCounts ?? [];
  expect(counts.map(({ count }) => count)).toEqual([3, 4, 3]);
  const [opened = 0, created = 0, deleted = 0] = counts.map(({ at }) => at);
  expect(nodeHoursIn(counts, 0, opened + 3_600_000)).toBeCloseTo(
    3 + (deleted - created) / 3_600_000,
  );
  expect(nodeHoursIn(counts, deleted, deleted + 1_800_000)).toBeCloseTo(1.5);
});
