import { afterEach, describe, expect, it } from 'vitest';
import { webPage } from '../../internet/web.ts';
import { kubectlWith } from '../../programs/kubectl/kubectl.ts';
import { installKubectl } from '../../programs/kubectl/lazy.ts';
import type { Input, Lesson } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';
import { chunkLoad, failChunkLoad } from './chunk-failure.ts';
import { withChunkLoading } from './with-chunk-loading.ts';

const line = (text: string): Input => ({ type: 'line', terminal: 'console', text });
const restoreKubectl = (): void => installKubectl(kubectlWith(webPage));

afterEach(() => {
  restoreKubectl();
  chunkLoad.hasFailed = false;
});

/** Returns a director whose kubectl cannot be loaded until `goOnline` is called. */
function offlineHarness(shards = 0) {
  installKubectl({ name: 'kubectl', main: () => failChunkLoad() });
  let goOnline = (): void => undefined;
  const online = new Promise<void>((resolve) => (goOnline = resolve));
  const harness = new DirectorHarness(shards, () => online.then(restoreKubectl));
  return { harness, director: harness.director, goOnline };
}

describe('after a chunk failed to load', () => {
  it.each([0, 1])('a replay gives the same history, with %i shard workers', async (shards) => {
    const { harness, director, goOnline } = offlineHarness(shards);
    await director.open({});
    await director.setPace(10);
    if (shards > 0) await harness.pass(1_500);
    expect((await director.stats())['shards']).toBe(1 + shards);
    await director.act(line('echo first; kubectl apply -f nginx-deployment.yaml'));
    await harness.pass(500);
    const waiting = director.act(line('kubectl get deployments'));
    await harness.pass(500);
    expect(JSON.stringify(harness.updates)).not.toMatch(/deployment created|could not be loaded/);
    goOnline();
    await waiting;
    await harness.playTo(harness.now + 20_000);
    await director.pause();
    const snapshot = await harness.snapshot();
    expect(snapshot.terminals[0]?.text).toMatch(/first\n.* created\n.*NAME.*nginx-deployment/s);
    const fresh = new DirectorHarness();
    await fresh.director.open({ session: await director.export() });
    await fresh.director.pause();
    expect(await fresh.snapshot()).toEqual(snapshot);
    expect(harness.crashes).toEqual([]);
  });

  const isCreated = '"shop" in cm';
  const setup = {
    apply: [],
    run: [{ command: 'kubectl create configmap shop' }],
    until: isCreated,
  };
  const step = { goals: [{ id: 'shop', cel: isCreated }], hints: [] };
  const lesson = { id: 'shop', minutes: 1, world: { name: 'three-nodes', seed: 1 }, names: {} };

  it.each<[string, Lesson]>([
    ['a lesson', { ...lesson, setup, steps: [{ id: 'first', ...step }] }],
    ['a step', { ...lesson, setup: { apply: [] }, steps: [{ id: 'first', setup, ...step }] }],
  ])('the setup of %s continues, and the step begins once', async (_, opened) => {
    const { harness, director, goOnline } = offlineHarness();
    goOnline();
    await director.open({ lesson: opened });
    await harness.pass(100);
    const view = harness.updates.findLast((update) => update.lesson !== undefined)?.lesson;
    expect(view?.steps[0]?.solvedAt).toBeDefined();
    const session = await director.export();
    expect(session.lesson?.moves.filter(({ move }) => move.do === 'begin')).toHaveLength(1);
    expect(session.branches).toBeUndefined();
    expect(harness.crashes).toEqual([]);
  });

  it('a query is repeated', async () => {
    const { director, goOnline } = offlineHarness();
    await director.open({});
    const files = director.files.bind(director);
    director.files = async () => {
      director.files = files;
      return failChunkLoad();
    };
    const answer = withChunkLoading(director, async () => undefined).files();
    goOnline();
    expect(await answer).toContain('nginx-deployment.yaml');
  });
});

it('a line typed while the chunks of a session are fetched runs in that session', async () => {
  const { director } = new DirectorHarness();
  await director.open({ world: 'bare-ha' });
  const session = await director.export();
  let arrive = (): void => undefined;
  const chunks = new Promise<void>((resolve) => (arrive = resolve));
  const loading = withChunkLoading(director, () => chunks);
  const calls = [loading.open({ session }), loading.act(line('echo hello'))];
  arrive();
  await Promise.all(calls);
  expect((await director.export()).inputs).toMatchObject([{ input: line('echo hello') }]);
});
