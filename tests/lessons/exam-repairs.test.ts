/** A task's points must last, and one fault costs only its own points. */
import { expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { Candidate } from '../../src/lesson/exam/check/candidate.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { reviewSession } from '../../src/worker/sessions/review-session.ts';

const slow = { timeout: 120_000 };

function play(id: string, name: string, waitMs = 0) {
  const source = valueOf(readTask(readerOf('lessons'), { set: 'tasks', id, seed: 1 }));
  const candidate = new Candidate(source.task);
  candidate.setUp();
  candidate.logIn();
  candidate.act([...source.wrong.find((each) => each.name === name).actions, { waitMs }]);
  return { candidate, task: source.task };
}

it.each([
  ['add-readiness-and-liveness', 'probes-the-node', 0, 'readiness'],
  ['add-readiness-and-liveness', 'probes-the-node', 240_000, 'readiness'],
  ['after-the-hardening', 'only-kube-proxy', 0, 'answers'],
  ['two-deployments-without-pods', 'cordoned-again', 0, 'api-ready'],
])('%s: %s, handed in after %i ms, earns only %s', slow, (id, name, waitMs, earned) => {
  const { goals } = play(id, name, waitMs).candidate.handIn();
  expect(goals.filter(({ points }) => points > 0)).toMatchObject([{ id: earned }]);
});

it('says that the cause remains if one of two faults is repaired', slow, () => {
  const { candidate, task } = play('restore-a-service', 'selector-only');
  expect(reviewSession(candidate.session, task, () => ({}))).toMatchObject({
    verdict: 'unrepaired',
    isCauseGone: false,
  });
});
