/** Commands that keep running in another terminal, in recorded and in written lessons. */
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { draftStep } from '../../src/cli/lesson/author/record.ts';
import { listActions } from '../../src/lesson/assignment/actions.ts';
import { checkAssignment } from '../../src/lesson/assignment/check.ts';
import { checkById } from '../../src/lesson/check/check-by-id.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { quickGates } from './check-options.ts';

describe('a session with a proxy in one terminal', { timeout: 120_000 }, () => {
  const world = { world: 'nodes-1', seed: 7 };
  const request = 'curl -s localhost:8001/version && kubectl create configmap reached';
  const session: SessionFile = {
    ...{ format: 'kubarium-session', version: 1, ...world, epoch: 0, until: 140_000 },
    inputs: [
      { at: 125_000, input: { type: 'line', terminal: 'console', text: 'kubectl proxy' } },
      { at: 130_000, input: { type: 'line', terminal: 'console-2', text: request } },
    ],
  };

  it('is drafted with a terminal comment', () => {
    expect(parse(draftStep(session)).solutions['as-played']).toEqual({
      'new-step': ['kubectl proxy  # terminal 2', request],
    });
  });

  it.each([0, 1])('becomes a solvable assignment with %i actions as its start', (count) => {
    const actions = listActions(session);
    const { problems } = checkAssignment({
      ...{ ...world, language: 'en', title: 'Proxy', isGraded: true, questions: [] },
      start: actions.slice(0, count),
      steps: [
        {
          solution: actions.slice(count),
          task: 'Do it.',
          hints: [],
          goals: [
            { goal: { id: 'reached', cel: '"reached" in cm' }, sentence: 'It exists', points: 1 },
          ],
        },
      ],
    });
    expect(problems).toEqual([]);
  });
});

it.each([
  ['a', 'a/lesson.yaml', "solutions: ['top  # terminal 2']", undefined],
  ['a', 'a/lesson.yaml', "solutions: [{write: a.sh, text: 'top  # terminal 5'}]", undefined],
  ['a', 'a/lesson.yaml', "solutions: ['top  # terminal 5']", '1 to 4'],
  ['a', 'a/lesson.yaml', "solutions: ['top  # terminal 2  # ^C after 5s']", '^C after'],
  ['a', 'a/lesson.yaml', "solutions: ['top  # ^C after 5s  # terminal 2']", '^C after'],
  ['a', 'a/lesson.yaml', 'solutions:\n  - top  # terminal 2\n', 'quotes'],
  ['a', 'a/lesson.yaml', "setup: {run: ['top  # terminal 2']}", 'setup'],
  ['tasks/a', 'practice/tasks/a.yaml', "solutions: ['top  # terminal 2']", 'a task'],
  ['a', 'a/en.md', '```\ntop  # terminal 12\n```', '1 to 4'],
])('checks the terminal comment of %s in %s: %s', (id, file, text, cause) => {
  const read = (path: string) => (path === file ? Buffer.from(text) : undefined);
  const { warnings } = checkById(read, [], id, quickGates);
  expect(warnings?.map((each) => each.cause)).toEqual(cause && [expect.stringContaining(cause)]);
});
