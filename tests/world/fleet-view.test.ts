/** What the page receives and draws for a fleet, from a real director. */
import { beforeAll, describe, expect, it } from 'vitest';
import { fleetOutline } from '../../src/app/workspace/cluster-view/fleet-outline.ts';
import { messages as fleetMessages } from '../../src/app/locales/en/fleet.ts';
import { ENGLISH } from '../../src/scene/fixtures/english.ts';
import { censusOf } from '../../src/scene/fleet/census.ts';
import { composeFleet } from '../../src/scene/fleet/compose-fleet.ts';
import type { Frame } from '../../src/scene/frame.ts';
import { type Box, overlaps } from '../../src/scene/geometry.ts';
import { applyUpdate, emptyModel, type SceneModel } from '../../src/scene/model.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

const harness = new DirectorHarness();
const { director } = harness;

const currentModel = (): SceneModel => harness.updates.reduce(applyUpdate, emptyModel());

const summaries = (): string[] =>
  fleetOutline(censusOf(currentModel()), new Set(), fleetMessages).map(({ text }) => text);

function frameOf(model: SceneModel, width = 1_100, height = 500): Frame {
  const viewport = { width, height, scale: 1, view: { x: 0, y: 0, width, height } };
  const viewState = { expanded: new Set<string>(), messages: ENGLISH };
  return composeFleet(model, viewport, viewState, fleetMessages);
}

const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x &&
  y >= outer.y &&
  x + width <= outer.x + outer.width &&
  y + height <= outer.y + outer.height;

beforeAll(async () => {
  await director.open({ world: 'fleet-10' });
  await director.setPace(10);
  await harness.pass(16);
  const text = 'kubectl create deployment web --image=nginx --replicas=30';
  await director.act({ type: 'line', terminal: 'console', text });
  await harness.playTo(harness.now + 20_000);
}, 60_000);

describe('a fleet on the page', () => {
  it('summarizes each zone, and draws every hollow node and its Pods', () => {
    expect(summaries()).toEqual([
      expect.stringMatching(/^zone-a, 3 hollow nodes, all Ready, \d+ Pods Ready$/),
      expect.stringMatching(/^zone-b, 5 hollow nodes, all Ready, \d+ Pods Ready$/),
    ]);
    const model = currentModel();
    const { places } = frameOf(model);
    for (const name of model.hollowNodes.keys()) expect(places.has(`machine/${name}`)).toBe(true);
    const pods = [...model.pods.values()].filter(({ node = '' }) => model.hollowNodes.has(node));
    expect(pods.filter(({ uid }) => !places.has(uid))).toEqual([]);
    expect(pods[0]?.containers).toMatchObject([{ status: 'Running', look: 'ready' }]);
  });

  it('inspects a hollow node as its Node', async () => {
    const found = await director.inspect({ type: 'machine', name: 'hollow-2' });
    expect(found).toMatchObject({ kind: 'Node', title: 'hollow-2', hasCharts: false });
    expect(found?.yaml).toContain('kubarium.dev/hollow-node: "true"');
  });

  it('shows a zone as powered off at once, and as NotReady later', async () => {
    await director.setPace(100);
    await director.act({ type: 'fault', fault: { do: 'power-off', machine: 'zone-b' } });
    await harness.playTo(harness.now + 2_000);
    expect(summaries()[1]).toMatch(/5 powered off, \d+ Pods Ready$/);
    await harness.playTo(harness.now + 70_000);
    expect(summaries()[1]).toMatch(
      /5 powered off, 5 NotReady, 0 Pods Ready, \d+ Pods unreachable$/,
    );
    expect(summaries()[0]).toContain('all Ready');
  }, 60_000);

  it('builds the same state from the changes as from a full update', async () => {
    await director.pause();
    await harness.pass(100);
    expect(harness.updates.some(({ podChanges }) => podChanges !== undefined)).toBe(true);
    expect(harness.updates.some(({ storyChanges }) => storyChanges !== undefined)).toBe(true);
    const changed = currentModel();
    await harness.snapshot();
    const whole = currentModel();
    for (const part of ['pods', 'machines', 'hollowNodes', 'owners', 'services', 'story'] as const)
      expect(changed[part]).toEqual(whole[part]);
  });

  it('sends nothing while paused, then ten updates a second, and one a second at rest', async () => {
    const paused = harness.updates.length;
    await harness.pass(1_000);
    expect(harness.updates.length).toBe(paused);
    await director.setPace(1);
    await director.play();
    await harness.pass(3_000);
    const playing = harness.updates.length;
    expect(playing - paused).toBeGreaterThan(27);
    expect(playing - paused).toBeLessThan(60);
    await harness.pass(5_000);
    expect(harness.updates.length - playing).toBeGreaterThanOrEqual(5);
    expect(harness.updates.length - playing).toBeLessThan(15);
  });

  it.each([
    [1_100, 500],
    [720, 400],
    [390, 380],
  ])('fits 5,000 nodes into %i by %i pixels with a few shapes', (width, height) => {
    const model = currentModel();
    model.hollowNodes.clear();
    for (let i = 1; i <= 5_000; i += 1) {
      const [name, zone] = [`hollow-${i}`, `zone-${i % 3}`];
      model.hollowNodes.set(name, { name, zone, isOn: true, nodeStatus: 'Ready' });
    }
    const { places, machines, fleet } = frameOf(model, width, height);
    const outside = [...model.hollowNodes.values()].filter(
      ({ name, zone }) =>
        !contains(places.get(`group/zone/${zone}`)!, places.get(`machine/${name}`)!),
    );
    expect(outside).toEqual([]);
    expect(fleet?.figures.flatMap(({ shapes }) => shapes).length).toBeLessThan(60);
    for (const one of machines)
      expect(machines.filter(({ box }) => overlaps(box, one.box))).toEqual([one]);

    const opened = new Set(['group/zone/zone-1', 'range/hollow-1']);
    const [, zone] = fleetOutline(censusOf(model), opened, fleetMessages);
    expect(zone?.children).toHaveLength(34);
    expect(zone?.children[0]?.children[0]).toMatchObject({ key: 'machine/hollow-1' });
  });
});
