import { expect, it } from 'vitest';
import { cancelled, EventQueue } from './queue.ts';

it('drops cancelled timers long before they are due, and keeps the others in order', () => {
  const queue = new EventQueue();
  const kept: number[] = [];
  for (let seq = 0; seq < 10_000; seq += 1) {
    const timer = {
      at: 7_200_000 + ((seq * 37) % 10_000),
      origin: 0,
      seq,
      site: 0,
      to: 1,
      event: {},
    };
    queue.push(timer);
    queue.push({ ...timer, at: seq * 10 });
    queue.pop();
    if (seq % 100 === 0) kept.push(timer.at);
    else timer.to = cancelled;
  }
  expect(queue.size).toBeLessThan(1_100);
  expect(kept.map(() => queue.pop()?.at)).toEqual(kept.toSorted((a, b) => a - b));
});
