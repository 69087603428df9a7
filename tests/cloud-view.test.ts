/** The sandbox of the world `cloud`, followed through its own suggestions, without a browser. */
import { expect, test } from 'vitest';
import { suggestionFor } from '../src/app/learning/free-play/suggestions.ts';
import { messages as cloudWords } from '../src/app/locales/en/cloud-view.ts';
import { messages as lessonWords } from '../src/app/locales/en/lesson.ts';
import { messages as pageWords } from '../src/app/locales/en/page.ts';
import { actionsFor } from '../src/app/workspace/actions/actions.ts';
import { termOf } from '../src/app/workspace/actions/subject.ts';
import { composeCloud } from '../src/scene/cloud/compose-cloud.ts';
import { idleNodeCount } from '../src/scene/compose.ts';
import { ENGLISH } from '../src/scene/fixtures/english.ts';
import type { Frame } from '../src/scene/frame.ts';
import { type Box, inset, overlaps } from '../src/scene/geometry.ts';
import { applyUpdate, emptyModel } from '../src/scene/model.ts';
import { DiagramHarness } from '../src/views/diagrams/testing.ts';

const world = new DiagramHarness('cloud');
const model = emptyModel();
const words = { ...pageWords, ...lessonWords };
const laptop = [1006, 338] as const;
const sizes = [laptop, [1176, 390], [700, 360], [390, 300]] as const;

const refresh = (): unknown =>
  applyUpdate(model, world.engine.observer.update(world.engine.now, true, Infinity));

function frameAt([width, height]: readonly [number, number]): Frame {
  const viewport = { width, height, scale: 1, view: { x: 0, y: 0, width, height } };
  return composeCloud(model, viewport, { expanded: new Set(), messages: ENGLISH }, cloudWords);
}

const isInside = (box: Box, outer: Box | undefined): boolean =>
  outer !== undefined &&
  box.x >= outer.x - 0.1 &&
  box.y >= outer.y - 0.1 &&
  box.x + box.width <= outer.x + outer.width + 0.1 &&
  box.y + box.height <= outer.y + outer.height + 0.1;

/** Checks at each size that nodes and disks are where they really are, and cover nothing. */
function expectTrueLayout(): void {
  for (const size of sizes) {
    const { machines, zones, cloud, pods, places } = frameAt(size);
    expect(machines.map(({ machine }) => machine.name).toSorted()).toEqual(
      [...model.machines.keys()].toSorted(),
    );
    for (const { machine, box } of machines) {
      if (machine.zone) expect(isInside(box, zones?.get(machine.zone)), machine.name).toBe(true);
      expect(machines.filter((other) => overlaps(other.box, inset(box, 1)))).toHaveLength(1);
    }
    for (const { volume, id, machine, zone } of world.engine.observer.provider?.disks ?? []) {
      const { box } = cloud!.disks.find(({ key }) => key === (volume ?? `disk/${id}`))!;
      expect(isInside(box, machine ? places.get(`machine/${machine}`) : zones?.get(zone))).toBe(
        true,
      );
      expect(pods.filter((pod) => overlaps(pod.box, inset(box, 1)))).toEqual([]);
    }
  }
}

/** Plays until a command is suggested, and runs it. Returns the disks' texts and the phases that were drawn before. */
function followSuggestion(expected: RegExp): Set<string | undefined> {
  const seen = new Set<string | undefined>();
  for (let turns = 0; turns < 200; turns += 1) {
    world.advance(2_000);
    refresh();
    expectTrueLayout();
    const { machines, cloud } = frameAt(laptop);
    for (const { state } of cloud!.disks) seen.add(state);
    for (const { phase } of machines) seen.add(phase);
    const { command } = suggestionFor(model, words) ?? {};
    if (command === undefined) continue;
    expect(command).toMatch(expected);
    world.run(command.replace(/^nodepool.*/, '$& > /dev/null &'));
    return seen;
  }
  throw new Error(`${expected} was not suggested`);
}

test('the provider’s add-ons are folded, and its control plane can only be watched', () => {
  refresh();
  const { owners, services, pods, components } = frameAt(laptop);
  expect([...owners, ...services, ...pods.filter(({ size }) => size !== 'quiet')]).toEqual([]);
  expect(idleNodeCount(model)).toBe(3);
  const own = components.filter(({ key }) => key.startsWith('component/control-plane/'));
  expect(own.map(({ component }) => component.name)).toContain('cluster-autoscaler');
  for (const key of ['machine/control-plane', ...own.map((each) => each.key)])
    expect(actionsFor(key, model, pageWords)).toEqual([]);
  expect(termOf('machine/control-plane', model)).toBe('managed-control-plane');
  expect(actionsFor('machine/worker-1', model, pageWords).map(({ id }) => id)).toContain('off');
});

test('the suggestions move a disk, grow the pool, and replace its nodes', () => {
  followSuggestion(/database\.yaml$/);
  followSuggestion(/^kubectl drain worker-\d /);
  // On a phone, the disk does not reduce its Pod to a dot.
  expect(frameAt([390, 270]).pods.filter(({ parts }) => parts)).toHaveLength(1);
  const seen = followSuggestion(/apply -f large-pods\.yaml$/);
  expect([...seen]).toEqual(
    expect.arrayContaining(['detached', 'creating', 'attaching', 'attached']),
  );
  followSuggestion(/delete -f large-pods\.yaml$/);
  expect(model.machines.size).toBeGreaterThan(6);
  followSuggestion(/^nodepool replace$/);
});

test('the largest pool’s nodes stay in their zones', () => {
  world.run('nodepool autoscale --off', 'nodepool resize 9 > /dev/null &');
  for (let turns = 0; turns < 12; turns += 1) {
    world.advance(10_000);
    refresh();
    expectTrueLayout();
  }
  expect(model.machines.size).toBeGreaterThan(10);
});
