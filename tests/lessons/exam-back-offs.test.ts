/** The judge lets back-offs run out before it takes points away. */
import { expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { Candidate } from '../../src/lesson/exam/check/candidate.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { judgeSession } from '../../src/worker/sessions/judge-session.ts';

const words = { en: 'Do it.', zh: '做。' };
const slow = { timeout: 120_000 };
const ready = {
  assert: { kind: 'Deployment', metadata: { name: 'web' }, status: { readyReplicas: 1 } },
};
const web = (script: string) =>
  `kubectl create deploy web --image=busybox:1.36 -- sh -c '${script}'`;

/** Plays a drill with a point for each goal. Returns the points, and the simulated seconds of judging. */
function play(conditions: object[], actions: unknown[]) {
  const file = JSON.stringify({
    ...{ minutes: 1, lesson: 'configmaps', vary: {}, wait: '10s' },
    ...{ title: words, text: words, explanation: words, wrong: {}, undo: [] },
    goals: conditions.map((each, i) => ({ id: `goal-${i}`, points: 1, ...words, ...each })),
    solutions: { actions },
  });
  const read = (path) => (path === 'practice/drills/a.yaml' ? Buffer.from(file) : undefined);
  const source = valueOf(readTask(read, { set: 'drill', id: 'a', seed: 1 }));
  const candidate = new Candidate(source.task);
  candidate.setUp();
  candidate.act(source.solutions[0].actions);
  const { world } = candidate.player;
  const handedInAt = world.now;
  return { points: candidate.handIn().points, seconds: (world.now - handedInAt) / 1_000 };
}

it('waits for a mount, except in a session of release 0.1.0', slow, () => {
  const name = { set: 'tasks', id: 'notice-page-and-token', seed: 1 };
  const { task, solutions } = valueOf(readTask(readerOf('lessons'), name));
  const [, createConfigMap, ...others] = solutions[0].actions;
  const candidate = new Candidate(task);
  candidate.setUp();
  candidate.logIn();
  candidate.act([...others, { waitMs: 70_000 }, createConfigMap]);
  const { session } = candidate;
  expect(judgeSession(session, task, () => ({})).points).toBe(5);
  delete session.lesson.moves[0].move.edition;
  expect(judgeSession(session, task, () => ({})).points).toBe(0);
});

const crashLoop = [
  web('nslookup db.default.svc.cluster.local && sleep infinity'),
  { wait: '6m' },
  'kubectl create service clusterip db --tcp=80',
];
const rateLimit = [
  'kubectl create quota none --hard=pods=0',
  web('sleep infinity'),
  { wait: '12m' },
  'kubectl delete quota none',
];

it.each([
  ['a crash loop', ready, crashLoop],
  ['a crash loop before a test command', { run: 'kubectl exec deploy/web -- true' }, crashLoop],
  ["a controller's rate limit", ready, rateLimit],
])('waits for %s', slow, (_, goal, actions) => {
  const { points, seconds } = play([goal], actions);
  expect(points).toBe(1);
  expect(seconds).toBeGreaterThan(200);
});

it('gives nothing for a Pod that is ready between crashes', slow, () => {
  expect(play([ready], [web('sleep 40; exit 1'), { wait: '60s' }]).points).toBe(0);
});

it('does not let a test command meet another goal', slow, () => {
  const goals = [{ run: 'kubectl get cm made' }, { run: 'kubectl create cm made' }, ready];
  expect(play(goals, ['ls']).points).toBe(1);
});

it('does not wait if all goals are met, or if nothing was done', slow, () => {
  expect(play([ready], [web('sleep infinity'), { wait: '20s' }])).toEqual({
    points: 1,
    seconds: 10,
  });
  expect(play([ready], [])).toEqual({ points: 0, seconds: 10 });
});
