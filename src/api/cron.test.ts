import { expect, it } from 'vitest';
import { parseCron } from './cron.ts';

it.each([
  ['* * * *', 'expected exactly 5 fields, found 4: [* * * *]'],
  ['60 * * * *', 'end of range (60) above maximum (59): 60'],
  ['* * 0 * *', 'beginning of range (0) below minimum (1): 0'],
  ['5-1 * * * *', 'beginning of range (5) beyond end of range (1): 5-1'],
  ['*/0 * * * *', 'step of range should be a positive number: */0'],
  ['1-2-3 * * * *', 'too many hyphens: 1-2-3'],
  ['a * * * *', 'failed to parse int from a: strconv.Atoi: parsing "a": invalid syntax'],
  ['@fortnightly', 'unrecognized descriptor: @fortnightly'],
  ['@every day', 'failed to parse duration @every day: time: invalid duration "day"'],
])('rejects %s', (schedule, problem) => {
  expect(parseCron(schedule)).toBe(problem);
});

it('parses the day of the month and the day of the week separately', () => {
  expect(parseCron('0 0 13 * fri')).toMatchObject({
    day: { values: new Set([13]), isStar: false },
    month: { isStar: true },
    weekday: { values: new Set([5]), isStar: false },
  });
});
