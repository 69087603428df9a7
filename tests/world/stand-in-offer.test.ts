/** The offer of stand-ins, and the input that its button sends. */
import { expect, test } from 'vitest';
import type { Lesson } from '../../src/worker/protocol.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { isInput } from '../../src/world/inputs/input.ts';

async function openSession(lesson?: Lesson) {
  const harness = new DirectorHarness();
  const { director } = harness;
  await director.open(lesson ? { lesson } : { world: 'three-nodes' });
  await director.setPace(10);
  const wait = async (): Promise<void> => {
    await harness.pass(16);
    await harness.playTo(harness.now + 8_000);
  };
  const help = () => director.help({ terminal: 'console', revealed: [] });
  const helpAfter = async (text: string) => {
    await director.act({ type: 'line', terminal: 'console', text });
    await wait();
    return help();
  };
  return { harness, director, wait, help, helpAfter };
}

test('one input covers the lacking images while a command runs, and can be undone', async () => {
  const { harness, director, wait, help, helpAfter } = await openSession();
  expect(
    await helpAfter('k run a --image=busybox888; k run b --image=luksa/kubiaa'),
  ).toBeUndefined();
  expect(
    (await director.diagnose())?.map(({ cause, workaround }) => workaround ?? cause.is),
  ).toEqual(['imageUnknown', 'imageUnknown']);
  await helpAfter(
    'k create cronjob c --image=jane/report --schedule=@yearly; k create deploy shop --image=jane/shop:1',
  );
  expect((await helpAfter('kubctl get pods'))?.is).toBe('command');
  for (const line of [
    'k logs deploy/shop',
    'k exec deploy/shop -- ls',
    'k rollout status deploy/shop --timeout=1s',
  ])
    expect
      .soft(await helpAfter(line), line)
      .toEqual(expect.objectContaining({ is: 'lacking-images' }));
  const images = ['jane/report', 'jane/shop:1'];
  expect((await helpAfter('k get pods -w'))?.action).toEqual({ do: 'stand-ins', images });

  await director.act({ type: 'stand-ins', images });
  await wait();
  expect(await help()).toBeUndefined();
  const { pods } = await harness.snapshot();
  expect(pods.find(({ name }) => name.startsWith('shop'))?.status).toBe('Running');

  expect((await director.undo())?.what).toBe('standin --all-tags jane/report jane/shop:1');
  await wait();
  expect((await help())?.is).toBe('lacking-images');
}, 60_000);

test('the offer repeats a failed Docker command only if it is alone on its line', async () => {
  const { director, helpAfter } = await openSession();
  const retry = 'docker run jane/tool:1 sh -c "ls; id"';
  const images = ['jane/tool:1'];
  expect(await helpAfter(`echo a >> log; ${retry}`)).toMatchObject({
    needsRepeat: true,
    action: { retry: undefined },
  });
  expect((await helpAfter(retry))?.action).toEqual({ do: 'stand-ins', images, retry });
  await director.act({ type: 'stand-ins', images });
  expect(await helpAfter(retry)).toBeUndefined();
}, 60_000);

test('a lesson makes no offer, and refuses the input', async () => {
  const { director, helpAfter } = await openSession({
    id: 'empty',
    minutes: 1,
    world: { name: 'one-node', seed: 1 },
    setup: { apply: [] },
    names: {},
    steps: [{ id: 'first', goals: [{ id: 'pod', cel: 'size(pods) == 1' }], hints: [] }],
  });
  expect(await helpAfter('docker pull jane/tool:1')).toBeUndefined();
  await director.act({ type: 'stand-ins' });
  expect((await director.export(true)).inputs.at(-1)?.input.type).toBe('line');
}, 60_000);

test.each([[[]], ['jane/shop'], [[1]], [['a; b']], [null]])(
  'an input with the images %j is invalid',
  (images) => {
    expect(isInput({ type: 'stand-ins', images })).toBe(false);
  },
);
