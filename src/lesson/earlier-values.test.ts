import { expect, test } from 'vitest';
import { withEarlierValues } from './earlier-values.ts';

const world = {
  name: 'ha@1.37.4',
  seed: 1,
  earlierValues: { 'v1.33.1': { '1.30': '1.27', '1.31': '1.28', '1.37.4': '1.33.1' } },
};

test.each([
  ['nginx:1.30-alpine', 'nginx:1.27-alpine'],
  ['sed s/1.30/1.31/', 'sed s/1.27/1.28/'],
  ['Update to 1.31.', 'Update to 1.28.'],
  ['10.244.1.30 11.30 1.300 1.30.2 1x30', '10.244.1.30 11.30 1.300 1.30.2 1x30'],
])('%s becomes %s', (text, earlier) => {
  expect(withEarlierValues({ steps: [{ text, wait: 5 }] }, world, 'v1.33.1')).toEqual({
    steps: [{ text: earlier, wait: 5 }],
  });
});

test("keeps the lesson's world, and changes nothing on another release", () => {
  const lesson = { world, image: 'nginx:1.30' };
  expect(withEarlierValues(lesson, world, 'v1.33.1')).toEqual({ world, image: 'nginx:1.27' });
  expect(withEarlierValues(lesson, world, 'v1.37.4')).toBe(lesson);
});
