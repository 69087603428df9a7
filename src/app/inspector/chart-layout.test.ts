import { expect, it } from 'vitest';
import type { ChartView } from '../../worker/protocol.ts';
import { newestOf, nextTransitions } from './chart-layout.ts';

it('shows only the newest chart of a restarted container', () => {
  const chart = (subject: string, value: string) => ({
    ...{ id: 'container', states: [], arrows: [] },
    ...{ subject, value },
  });
  const [old, other, now] = [chart('a', 'exited'), chart('b', 'running'), chart('a', 'running')];
  expect(newestOf([old, other, now])).toEqual([now, other]);
});

it('lists each next state once, with all events that lead to it', () => {
  const chart: ChartView = {
    id: 'sandbox',
    subject: 'web',
    value: 'ready.waiting',
    states: ['creating', 'ready', 'notReady'].map((path) => ({ path, isFinal: false })),
    arrows: [
      { from: 'creating', to: 'ready', on: 'created' },
      { from: 'ready', to: 'notReady', on: 'pauseExited' },
      { from: 'ready', to: 'ready', on: 'looked' },
      { from: 'ready', to: 'notReady', on: 'lost', dueAt: 7_000 },
    ],
  };
  expect(nextTransitions(chart)).toEqual([
    { to: 'notReady', on: ['pauseExited', 'lost'], dueAt: 7_000 },
  ]);
});
