/** Goals for which Kubarium sends a request: in the checker, the director and the judge. */
import { beforeAll, describe, expect, it } from 'vitest';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { missesExactly } from '../../src/lesson/check/attempts.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { checkTask } from '../../src/lesson/exam/check/check-task.ts';
import { readLessonFile } from '../../src/lesson/read/lesson-file.ts';
import { Problems } from '../../src/lesson/read/problems.ts';
import { verifySolvedSteps } from '../../src/worker/sessions/verify-result.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

const run = [
  'kubectl create deployment web --image=nginx:1.27',
  'kubectl run client --image=registry.k8s.io/pause:3.10',
];
const until = 'size(pods) == 2 && pods.all(p, p.status.phase == "Running")';
const expose = 'kubectl expose deployment web --port=80';
const answers = { id: 'answers', request: { to: 'svc/web', body: 'nginx' } };

function read(goalsByStep) {
  const problems = new Problems();
  const steps = Object.entries(goalsByStep).map(([id, goals]) => ({ id, goals }));
  const world = { name: 'three-nodes', seed: 1 };
  const file = {
    format: 1,
    id: 'x',
    minutes: 1,
    world,
    setup: { run, until },
    steps,
    solutions: {},
    rejects: {},
  };
  const { lesson } = readLessonFile('lesson.yaml', JSON.stringify(file), () => '', problems);
  return { lesson, causes: problems.found.map(({ cause }) => cause) };
}
const requestsIn = ({ inputs }) => inputs.filter(({ input }) => input.type === 'goal-request');

it.each([
  [{ to: 'cm/web' }, /must be svc\/NAME/],
  [{ to: 'http://web', port: 80 }, /in the URL/],
  [{ to: 'svc/web', status: 'none', body: 'x' }, /body cannot be used/],
])('refuses the request %j', (request, cause) => {
  expect(read({ step: [{ id: 'goal', request }] }).causes.join()).toMatch(cause);
});

describe('request goals in the checker', () => {
  const { lesson } = read({
    targets: [
      { id: 'exposed', cel: '"web" in svc' },
      { id: 'unseen', never: 'size(requests) > 0' },
      answers,
      { id: 'page', request: { to: 'deploy/web', path: '/about' } },
      { id: 'text', request: { to: 'http://web', from: 'pod/client', body: 'shop' } },
      { id: 'closed', request: { to: 'pod/client', status: 'none' } },
      { id: 'absent', request: { to: 'svc/other', status: 'none' } },
    ],
    policy: [{ id: 'blocked', request: { to: 'deploy/web', from: 'pod/client', status: 'none' } }],
    stale: [answers, { id: 'later', needs: ['answers'], cel: '!("web" in svc)' }],
  });
  let learner;
  const results = () =>
    Object.fromEntries(learner.view.goals.map(({ id, why }) => [id, why?.actual ?? 'met']));
  beforeAll(() => {
    learner = new Learner(lesson);
    learner.setUp();
  });

  it('waits for the other goals, reports each outcome, and stops retrying', () => {
    learner.begin('targets');
    learner.wait(5_000);
    expect(requestsIn(learner.session)).toEqual([]);
    expect(missesExactly(['exposed'], learner.checkpoint('before'))).toBe(true);
    learner.act([{ command: expose }, { waitMs: 300_000 }]);
    expect(results()).toEqual({
      exposed: 'met',
      unseen: 'met',
      answers: 'met',
      page: 'HTTP 404',
      text: 'HTTP 200 "Welcome to nginx!"',
      closed: 'met',
      absent: 'missing',
    });
    expect(missesExactly(['page'], learner.checkpoint('after'))).toBe(false);
    const { length } = requestsIn(learner.session);
    learner.wait(200_000);
    expect(requestsIn(learner.session)).toHaveLength(length);
    for (const text of [
      'kubectl exec -it deploy/web -- sh',
      'touch /usr/share/nginx/html/about',
      'exit',
    ]) {
      expect(results().page).toBe(text === 'exit' ? 'met' : 'HTTP 404');
      learner.enter({ type: 'line', terminal: 'console', text }, 1);
      learner.wait(3_000);
    }
    expect(results().page).toBe('met');
  });

  it('drops a success after a change, and ignores a request to another address', () => {
    learner.begin('stale');
    learner.act([{ command: expose }, { waitMs: 3_000 }]);
    expect(results().answers).toBe('met');
    const { input } = requestsIn(learner.session).at(-1);
    learner.act([{ command: 'kubectl delete svc web' }, { waitMs: 2_000 }]);
    expect(results()).toEqual({ answers: 'missing', later: 'met' });
    learner.act([{ command: `${expose} --target-port=81` }, { waitMs: 6_000 }]);
    const pod = [...learner.state.of('Pod').values()].find(
      ({ metadata }) => metadata.labels?.app === 'web',
    );
    learner.enter({ ...input, route: { ...input.route, url: `http://${pod.status.podIP}` } }, 500);
    expect(results().answers).toBe('refused');
  });

  it('obeys a NetworkPolicy', () => {
    learner.begin('policy');
    learner.wait(2_000);
    expect(results().blocked).toBe('HTTP 200');
    const policy = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'deny' },
      spec: { podSelector: {} },
    };
    learner.act([
      {
        command:
          'kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/main/install.yaml',
      },
      { command: `echo '${JSON.stringify(policy)}' | kubectl apply -f -` },
    ]);
    expect(learner.until(() => learner.isSolved, 60_000)).toBe(true);
  });
});

it.each([0, 2])(
  'records the request, which replays and is not undone (%i shards)',
  async (shards) => {
    const { lesson } = read({ step: [answers] });
    const harness = new DirectorHarness(shards);
    const { director } = harness;
    await director.open({ lesson });
    await director.setPace(10);
    await harness.pass(500);
    expect(harness.playback.canUndo).toBe(false);
    await director.act({ type: 'line', terminal: 'console', text: expose });
    await harness.pass(1_000);
    const view = harness.updates.findLast((update) => update.lesson).lesson;
    expect(view.steps[0].effort.actions).toBe(1);
    const session = await director.export();
    expect(verifySolvedSteps(session, lesson, () => ({}))).toEqual(['step']);
    // Another release may give the Service another address.
    const moved = JSON.stringify({ ...session, record: undefined }).replaceAll(
      /http:\/\/10\.[\d.]+/g,
      'http://10.96.9.9',
    );
    expect(verifySolvedSteps(JSON.parse(moved), lesson, () => ({}))).toEqual(['step']);
    expect((await director.undo()).what).toBe(expose);
  },
);

it('judges a task by a request, whatever the kubeconfig says', () => {
  const text = { en: 'Web', zh: '网站' };
  const drill = JSON.stringify({
    minutes: 1,
    lesson: 'configmaps',
    world: 'three-nodes',
    vary: { port: { from: 81, to: 89 } },
    wait: '6s',
    run,
    until,
    title: text,
    text,
    explanation: text,
    goals: [{ ...answers, ...text, points: 1 }],
    solutions: {
      elsewhere: [expose, 'kubectl config set-context --current --namespace=other'],
      plain: [expose],
    },
    wrong: { port: { points: 0, run: [`${expose} --target-port=__port__`] } },
    undo: ['kubectl delete svc web -n default'],
  });
  const lessons = readerOf('lessons');
  const reader = (path) =>
    path === 'practice/drills/web.yaml' ? Buffer.from(drill) : lessons(path);
  expect(
    checkTask(reader, { set: 'drill', id: 'web' }, { seeds: 0, isBrief: true }).problems,
  ).toEqual([]);
});
