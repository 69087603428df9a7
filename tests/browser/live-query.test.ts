import { flushSync } from 'svelte';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { lifecycle } from '../../src/app/state/lifecycle.svelte.ts';
import { LiveQuery } from '../../src/app/state/live-query.svelte.ts';
import { selection } from '../../src/app/state/selection.svelte.ts';
import { world } from '../../src/app/state/world.svelte.ts';
import { inEffectRoot } from './effect-root.svelte.ts';

let query: LiveQuery<string, string>;
let destroy: () => void;
/** Each function answers a question. */
let questions: ((answer: string) => void)[];

async function after(change: () => unknown): Promise<void> {
  change();
  await vi.advanceTimersByTimeAsync(0);
  flushSync();
  await vi.advanceTimersByTimeAsync(5_000);
}

beforeEach(async () => {
  vi.useFakeTimers();
  world.director = {};
  lifecycle.send({ type: 'reset', position: { views: 'current', isBehind: false } });
  lifecycle.send({ type: 'start' });
  questions = [];
  const ask = () => new Promise((resolve) => void questions.push(resolve));
  [query, destroy] = inEffectRoot(() => new LiveQuery({ about: () => selection.selected, ask }));
  await after(() => selection.select('a'));
});

afterEach(() => {
  destroy();
  vi.useRealTimers();
});

it.each([
  ['another subject', () => selection.select('b')],
  ['a seek', () => (world.resets += 1)],
])('drops an answer that comes after %s', async (_, change) => {
  await after(change);
  await after(() => questions[1]('new'));
  await after(() => questions[0]('old'));
  expect(query.current).toBe('new');
});

it('asks again only after an answer, and only if the world has changed', async () => {
  await after(() => (world.now += 1));
  await after(() => (world.now += 1));
  expect(questions).toHaveLength(1);
  await after(() => questions[0]('first'));
  await after(() => questions[1]('second'));
  expect([query.current, questions.length]).toEqual(['second', 2]);
});

it('hides its answer and waits during a drag of the timeline', async () => {
  await after(() => questions[0]('before'));
  await after(() => lifecycle.send({ type: 'drag' }));
  expect([query.current, query.last, questions.length]).toEqual([undefined, 'before', 1]);
  await after(() => lifecycle.send({ type: 'release' }));
  expect([query.current, questions.length]).toEqual([undefined, 2]);
});

it('stops when its component is destroyed', async () => {
  await after(() => questions[0]('only'));
  world.now += 1;
  flushSync();
  await after(destroy);
  expect(questions).toHaveLength(1);
});

it('keeps asking a question that follows the clock', async () => {
  destroy();
  let count = 0;
  const options = { about: () => true, ask: async () => (count += 1), follows: 'clock' };
  [query, destroy] = inEffectRoot(() => new LiveQuery(options));
  await after(() => undefined);
  expect(query.current).toBeGreaterThan(10);
});
