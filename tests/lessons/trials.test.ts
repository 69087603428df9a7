/** Goals that are tested on a copy of the cluster, and the review of a last task. */
import { expect, test } from 'vitest';
import { describeFindings } from '../../src/app/locales/describe-review.ts';
import { messages } from '../../src/app/locales/en/repair-review.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { solveUpTo } from '../../src/lesson/comparison/solved-step.ts';
import { moduleOf, solutionsOf } from '../../src/lesson/page-parts.ts';
import { readChallenge } from '../../src/lesson/read/challenge.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { readSession } from '../../src/session/session-file.ts';
import { reviewSession } from '../../src/worker/sessions/review-session.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';
import { read } from './helped-learners.ts';

const noDescriptions = () => undefined;
const { lesson: challenge } = readChallenge(read, 'two-empty-machines').value;
const tolerate = (toleration) =>
  `kubectl patch deployment web -p '{"spec": {"template": {"spec": {"tolerations": [${toleration}]}}}}'`;
const trialsOf = ({ session }) => session.lesson.moves.filter(({ move }) => move.do === 'trial');

function enter(learner, command) {
  learner.do({ command });
  learner.wait(60_000);
}

function afterToleratingEverything() {
  const learner = new Learner(challenge);
  learner.setUp();
  learner.begin('mend');
  learner.wait(20_000);
  expect(trialsOf(learner)).toEqual([]);
  enter(learner, tolerate('{"operator": "Exists"}'));
  return learner;
}

test('a trial finds what today’s Pods do not show, and runs again only after a change', () => {
  const learner = afterToleratingEverything();
  expect(learner.view.goals.filter(({ isMet }) => !isMet)).toMatchObject([
    {
      id: 'control-plane-reserved',
      why: { is: 'trial', finding: { actual: 'control-plane' } },
    },
  ]);
  expect(learner.state.find('Deployment', 'web', 'default').spec.replicas).toBe(2);
  enter(learner, 'kubectl get pods');
  expect(trialsOf(learner)).toHaveLength(1);

  enter(learner, tolerate('{"key": "team", "value": "blue"}'));
  expect(learner.isSolved).toBe(true);
  expect(verifySolvedSteps(learner.session, challenge, noDescriptions)).toEqual(['mend']);
});

test('a stored result that the trial contradicts does not verify', () => {
  const { session } = afterToleratingEverything();
  const withResult = (result) => ({
    ...session,
    lesson: {
      ...session.lesson,
      moves: session.lesson.moves.map((timed) =>
        timed.move.do === 'trial' ? { ...timed, move: { do: 'trial', ...result } } : timed,
      ),
    },
  });
  const forged = withResult({ met: ['scheduled', 'control-plane-reserved'] });
  expect(new Learner(challenge, forged).isSolved).toBe(true);
  expect(verifySolvedSteps(forged, challenge, noDescriptions)).toEqual([]);
  expect(readSession(withResult({ met: 1 })).detail).toContain('no valid result of a trial');
});

function findingsOf(id, change) {
  const source = readLesson(read, id).value;
  const [module, solutions] = [moduleOf(source), solutionsOf(source)];
  const step = source.lesson.steps.findLast(({ goals }) => goals.length > 0).id;
  const learner = solveUpTo({ module, solutions: [change(solutions)] }, step);
  expect(learner.isSolved).toBe(true);
  const review = reviewSession(learner.session, { module, solutions, step }, noDescriptions);
  return describeFindings(review, messages).map(({ text }) => text);
}

test('the review of a last task reboots the machines whose files were changed', () => {
  const overwrite = ([first]) =>
    JSON.parse(JSON.stringify(first).replaceAll('/etc/apparmor.d/wiki', '/etc/apparmor.d/web'));
  expect(findingsOf('confine-a-container', overwrite)).toEqual([
    'After a reboot of `worker-1`, `worker-2`, this does not come back: `Deployment/web`.',
  ]);
});

test('powering off another worker than the solution does is no side effect', () => {
  expect(findingsOf('pull-the-plug', ([, second]) => second)).toEqual([]);
});
