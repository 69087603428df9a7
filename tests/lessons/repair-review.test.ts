/** The review of a task that has only one goal, about its symptom. */
import { beforeAll, expect, it } from 'vitest';
import { describeAnswers } from '../../src/app/locales/describe-review.ts';
import { messages } from '../../src/app/locales/en/repair-review.ts';
import { Candidate } from '../../src/lesson/exam/check/candidate.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { playOwnSolution } from '../../src/lesson/review/reviewed-task.ts';
import { reviewSession } from '../../src/worker/sessions/review-session.ts';

const words = { en: 'Repair it.', zh: '修复。' };
const fixService = 'kubectl set selector service web app=web';
const fixNode = 'kubectl uncordon worker-2';
const file = JSON.stringify({
  ...{ minutes: 1, lesson: 'configmaps', vary: {}, wait: '10s', repair: true },
  ...{ title: words, text: words, explanation: words, wrong: {}, undo: [] },
  run: [
    'kubectl cordon worker-2',
    'kubectl create deployment web --image=nginx:1.30',
    'kubectl expose deployment web --port=80 --selector=tier=web',
    'kubectl rollout status deployment web',
  ],
  goals: [{ id: 'answers', points: 1, request: { to: 'svc/web' }, ...words }],
  solutions: { own: [fixService, fixNode] },
});
const read = (path) => (path === 'practice/drills/a.yaml' ? Buffer.from(file) : undefined);
const { task } = valueOf(readTask(read, { set: 'drill', id: 'a', seed: 1 }));
const patchTemplate = (template) =>
  `kubectl patch deployment web -p '${JSON.stringify({ spec: { template } })}'`;
const livenessProbe = {
  tcpSocket: { host: 'localhost', port: 80 },
  periodSeconds: 30,
  failureThreshold: 5,
};

let solution;
beforeAll(() => void (solution = playOwnSolution(task)));

function play(commands) {
  const candidate = new Candidate(task);
  candidate.setUp();
  candidate.act(commands.map((command) => ({ command })));
  return candidate;
}

it.each([
  ['unrepaired', [fixNode], /^$/],
  [
    'clean',
    [fixNode, 'kubectl delete service web', 'kubectl expose deployment web --port=80'],
    /^$/,
  ],
  [
    'clean',
    [fixNode, patchTemplate({ metadata: { labels: { tier: 'web' } } })],
    /labels.tier`: `web`/,
  ],
  ['workaround', [fixService], /^`Node\/worker-2` is cordoned/],
  ['not-lasting', [fixNode, 'kubectl label pods --all tier=web'], /after the Pods were replaced/],
  [
    'not-lasting',
    [
      fixNode,
      fixService,
      patchTemplate({ spec: { containers: [{ name: 'nginx', livenessProbe }] } }),
    ],
    /A probe of `Deployment\/web` fails/,
  ],
  [
    'not-lasting',
    [fixNode, fixService, 'ssh worker-1 systemctl disable kubelet'],
    /After a reboot of `worker-1`.*`kubelet \(worker-1\)`.*kubelet.*will not start/,
  ],
  [
    'side-effects',
    [
      fixNode,
      fixService,
      'ssh worker-1 "sed -i d /etc/fstab; echo 1.2.3.4 db >> /etc/hosts; iptables -A INPUT -p tcp --dport 99 -j DROP"',
    ],
    /lost a setting: `.etc.fstab.*1\.2\.3\.4 db.*--dport 99/,
  ],
])('the verdict is %s after %j', (verdict, commands, text) => {
  const review = reviewSession(play(commands).session, task, () => undefined, solution);
  const lines = describeAnswers(review, messages).flatMap((answer) => answer.lines);
  expect(lines.map((line) => line.text).join(' ')).toMatch(text);
  expect(review.verdict).toBe(verdict);
});

it('a repair that is lost with its Pod earns no points', () => {
  expect(play(['kubectl label pods --all tier=web']).handIn()).toMatchObject({
    points: 0,
    goals: [{ lostAfter: 'new-pods' }],
  });
});
