import { expect, it } from 'vitest';
import type { Engine } from '../engine.ts';
import type { Playback, ViewUpdate } from '../protocol.ts';
import { UpdatePublisher } from './update-publisher.ts';

const empty = { machines: [], pods: [], owners: [], services: [], removed: [], terminals: [] };
const engine = {
  now: 5,
  observer: {
    definition: {},
    hasMore: false,
    update: (now: number, reset: boolean) => ({ ...empty, now, reset }),
  },
} as unknown as Engine;

it('sends the full update on the next try if building it threw', async () => {
  const received: ViewUpdate[] = [];
  const publisher = new UpdatePublisher();
  publisher.setListener((update) => void received.push(update));
  const broken = () => {
    throw new Error('no branches');
  };
  expect(() => publisher.publish(engine, broken)).toThrow('no branches');
  publisher.publish(engine, () => ({}) as Playback);
  expect(received).toEqual([{ ...empty, now: 5, reset: true }]);
});

it('sends the next update only after the page has processed the last', async () => {
  const received: ViewUpdate[] = [];
  const publisher = new UpdatePublisher();
  publisher.setListener((update) => void received.push(update));
  for (let frame = 0; frame < 3; frame += 1) {
    publisher.markDirty();
    publisher.publish(engine, () => ({}) as Playback);
  }
  expect(received).toHaveLength(1);
  await Promise.resolve().then(() => undefined);
  publisher.publish(engine, () => ({}) as Playback);
  expect(received.map(({ reset }) => reset)).toEqual([true, false]);
});

/** Publishes every 16 ms for a second, and returns the publisher and the number of updates. */
async function playSecond(factor: number, isCrowded: boolean, removed: string[]) {
  const update = (now: number, reset: boolean) => ({ ...empty, removed, now, reset });
  const playing = { now: 5, observer: { ...engine.observer, isCrowded, update } };
  const publisher = new UpdatePublisher();
  let updates = 0;
  publisher.setListener(() => void (updates += 1));
  for (let real = 0; real < 1_000; real += 16) {
    publisher.markDirty(false);
    publisher.publish(playing as unknown as Engine, () => ({ factor }) as Playback, real);
    await Promise.resolve().then(() => undefined);
  }
  return { publisher, updates };
}

it.each([
  [10, true, 7],
  [0.1, true, 63],
  [10, false, 63],
])('at %d×, crowded %s, sends changes %d times a second', async (factor, isCrowded, expected) => {
  expect((await playSecond(factor, isCrowded, ['uid'])).updates).toBe(expected);
});

it('is quiet only at real speed, without changes, and until something is urgent', async () => {
  expect((await playSecond(1, false, ['uid'])).publisher.isQuiet(1_000)).toBe(false);
  expect((await playSecond(10, false, [])).publisher.isQuiet(1_000)).toBe(false);
  const { publisher } = await playSecond(1, false, []);
  expect(publisher.isQuiet(1_000)).toBe(true);
  publisher.markDirty();
  expect(publisher.isQuiet(1_000)).toBe(false);
});

it('sends a resting clock at each whole second, and a change at once', async () => {
  let removed: string[] = [];
  const update = (now: number, reset: boolean) => ({ ...empty, removed, now, reset });
  const publisher = new UpdatePublisher();
  const sent: unknown[] = [];
  publisher.setListener(({ now }, { isResting }) => {
    if (now >= 4_000) sent.push([now, isResting]);
  });
  for (let now = 0; now <= 6_400; now += 100) {
    removed = now === 6_300 ? ['uid'] : [];
    // The lesson's view is a new, equal object each time.
    const playing = {
      now,
      observer: { ...engine.observer, update },
      lesson: { view: { id: 'a' } },
    };
    publisher.markDirty(false);
    publisher.publish(playing as unknown as Engine, () => ({ factor: 1 }) as Playback, now);
    await Promise.resolve().then(() => undefined);
  }
  expect(sent).toEqual([
    [4_000, true],
    [5_000, true],
    [6_000, true],
    [6_300, undefined],
    [6_400, undefined],
  ]);
});
