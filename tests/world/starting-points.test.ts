import { expect, test } from 'vitest';
import { deleteCommand, healingOf } from '../../src/app/learning/welcome/healing.ts';
import { defaultWorld } from '../../src/lib/kubernetes/world-name.ts';
import { noTraffic, updatedTraffic } from '../../src/app/session/traffic.ts';
import { type StartingPoint, suggestedCommands } from '../../src/lib/starting-points.ts';
import { terminalName } from '../../src/lib/terminal/terminal-name.ts';
import { sumBuckets } from '../../src/lib/traffic/traffic-buckets.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

async function open(start: StartingPoint): Promise<DirectorHarness> {
  const harness = new DirectorHarness();
  await harness.director.setPace(1, 0);
  await harness.director.open({ world: defaultWorld, start });
  await harness.pass(200);
  return harness;
}

async function wait(harness: DirectorHarness, seconds: number): Promise<void> {
  await harness.director.setPace(1, seconds * 1_000);
  await harness.pass(400);
}

async function run(harness: DirectorHarness, text: string, seconds: number): Promise<void> {
  await harness.director.act({ type: 'line', terminal: terminalName(1), text });
  await wait(harness, seconds);
}

/** Returns what the page would show. */
function shown({ updates }: DirectorHarness) {
  const model = updates.reduce(applyUpdate, emptyModel());
  const traffic = updates.reduce(updatedTraffic, noTraffic);
  const pods = [...model.pods.values()];
  return {
    model,
    healing: healingOf(model, traffic),
    pods: pods.filter(({ namespace }) => namespace === 'default').length,
    unready: pods
      .filter(({ look, status }) => look !== 'ready' && status !== 'Completed')
      .map(({ name }) => name),
    hasServed: sumBuckets(traffic.buckets).served > 0,
    failedPaths: [...new Set(traffic.failures.map(({ path }) => path))],
    text: updates.flatMap(({ terminals }) => terminals.map(({ text }) => text)).join(''),
  };
}

const healthy = { unready: [], failedPaths: [], text: expect.not.stringMatching(/error/i) };

test.each([
  ['web', { pods: 3, hasServed: true }, 40, { pods: 5 }],
  ['shop', { pods: 3, hasServed: true }, 20, { pods: 3, failedPaths: ['/cart'] }],
  ['database', { pods: 1 }, 10, { text: expect.stringMatching(/get name\s+Ada/) }],
  ['autoscaler', { pods: 1, hasServed: true }, 110, { pods: 4 }],
] as const)('%s opens healthy, and its suggestions work', async (start, before, seconds, after) => {
  const harness = await open(start);
  expect(shown(harness)).toMatchObject({ ...healthy, ...before });
  for (const command of suggestedCommands[start]) await run(harness, command, seconds);
  expect(shown(harness)).toMatchObject({ ...healthy, ...after });
});

test('the demo replaces one Pod after another, each in 4 to 8 seconds', async () => {
  const harness = await open('web');
  expect(shown(harness).healing).toBeUndefined();
  for (let round = 0; round < 5; round += 1) {
    await run(harness, deleteCommand(shown(harness).model) ?? '', 1);
    expect(shown(harness).healing).toMatchObject({ isGone: false, replacement: { ready: '0/1' } });
    await wait(harness, 2.9);
    expect(shown(harness).healing).toMatchObject({ isGone: true, isHealed: false });
    await wait(harness, 4);
    expect(shown(harness).healing).toMatchObject({ isHealed: true, failed: 0 });
  }
});
