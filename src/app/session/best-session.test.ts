import { describe, expect, it } from 'vitest';
import { improveBest, type TimedWork, timeOfOpenMark } from './best-session.ts';

/** Returns an assignment's session with these commands, as 1.2.0 stored it on a day. */
function work(commands: string, points: number, day: number, more = {}): TimedWork {
  const inputs = [...commands].map((text, at) => ({ at, input: { type: 'line', text } }));
  const grade = { points, maxPoints: 8, earned: [] };
  return { session: { inputs } as never, reached: [], grade, workedAt: day, ...more };
}

/** Saves sessions in turn, as one tab does, and returns the best result. */
function play(saves: readonly TimedWork[], stored?: TimedWork): TimedWork | undefined {
  let [best, before] = [stored, stored];
  for (const open of saves) {
    before = { ...open, earned: timeOfOpenMark(open, before, undefined) };
    best = improveBest(best, before) ?? best;
  }
  return best;
}

const onTime = work('ab', 5, 5);
const day5 = { at: 5, isExact: true };

describe('the time of a mark', () => {
  it.each([
    ['a later command', [work('abc', 5, 20)]],
    ['a rewind and the same points again', [work('a', 2, 20), work('ax', 5, 21)]],
    ['a new start with the same points', [work('', 0, 20), work('xy', 5, 21)]],
    ['a command that loses points', [work('abc', 2, 20), work('abcd', 5, 21)]],
    ['a solved step without points', [work('abc', 5, 20, { reached: ['one'] })]],
  ])('stays after %s', (_, later) => {
    expect(play([onTime, ...later])).toMatchObject({ grade: { points: 5 }, earned: day5 });
  });

  it('moves with a higher mark, and the best result keeps the latest answers', () => {
    const best = play([onTime, work('abc', 8, 20), work('abcd', 8, 30)]);
    expect([best?.earned?.at, best?.session.inputs.length]).toEqual([20, 4]);
  });

  it('stays when a migration stores the work anew, even with more points', () => {
    const anew = work('ab', 8, 20, { earned: { at: 20, isExact: true } });
    expect(improveBest(play([onTime]), anew)?.earned).toEqual(day5);
  });

  it('stays when a later edition with more steps is finished too', () => {
    const lesson = (reached: string, edition: number, day: number): TimedWork =>
      work(reached, 0, day, {
        grade: undefined,
        reached: [...reached],
        edition,
        stepCounts: [2, 3],
      });
    expect(play([lesson('ab', 1, 5), lesson('xyz', 2, 20)])).toMatchObject({
      edition: 2,
      earned: day5,
    });
  });

  it('is the earlier one of two computers or tabs, in either order', () => {
    const [first, second] = [play([onTime])!, play([work('xy', 5, 20)])!];
    expect((improveBest(first, second) ?? first).earned).toEqual(day5);
    expect(improveBest(second, first)?.earned).toEqual(day5);
  });

  it('is at most the last change that 1.2.0 stored', () => {
    expect(play([work('abc', 5, 20)], onTime)?.earned).toEqual({ at: 5, isExact: false });
  });

  it('comes from the result file that a session continues, until it earns more', () => {
    const result = { at: new Date(5).toISOString(), isTimeExact: true, grade: onTime.grade };
    const file = { ...onTime.session, result };
    const times = [work('abc', 5, 20), work('abc', 8, 20), work('xy', 5, 20)].map(
      (open) => timeOfOpenMark(open, undefined, file).at,
    );
    expect(times).toEqual([5, 20, 20]);
  });
});
