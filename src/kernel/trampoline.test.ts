import { expect, it } from 'vitest';
import type { Coroutine } from './coroutine.ts';
import { callOnTrampoline, trampoline } from './trampoline.ts';

function* descend(levels: number, left: number[]): Coroutine<number> {
  try {
    if (levels === 0) return (yield { op: 'ask' }) as number;
    return 1 + (yield* callOnTrampoline(descend(levels - 1, left)));
  } finally {
    left.push(levels);
  }
}

it('passes requests and results through 50,000 levels', () => {
  const running = trampoline(descend(50_000, []));
  expect(running.next().value).toEqual({ op: 'ask' });
  expect(running.next(7)).toEqual({ done: true, value: 50_007 });
});

it('unwinds every level, innermost first, on an error and on cancellation', () => {
  const left: number[] = [];
  const [failing, cancelled] = [trampoline(descend(2, left)), trampoline(descend(2, left))];
  failing.next();
  cancelled.next();
  expect(() => failing.throw(new Error('lost'))).toThrow('lost');
  cancelled.return(0);
  expect(left).toEqual([0, 1, 2, 0, 1, 2]);
});
