import { expect, test } from 'vitest';
import { correctionsFor } from './corrections.ts';

const topicsFor = (text: string, revision: number) =>
  correctionsFor([{ at: 0, input: { type: 'file', path: 'a', text } }], revision).map(
    ({ topic }) => topic,
  );

test.each([
  ['kubectl run a --image=busybox -- tail -f /dev/null', 2, ['tail']],
  ['command: ["tail", "-f", "/dev/null"]', 2, ['tail']],
  ['command:\n  - tail\n  - -f\n  - /dev/null', 2, ['tail']],
  ['tail -f /dev/null', 3, []],
  ['tail -f app.log 2>/dev/null', 2, []],
  ['while true; do :; done; kubectl top pods', 1, ['cpu']],
  ['while true; do :; done; kubectl top pods', 2, []],
])('%j from revision %i is told about %j', (text, revision, topics) => {
  expect(topicsFor(text, revision)).toEqual(topics);
});
