/** Tests the functions against objects that the API server and the controllers have written. */
import { expect, test } from 'vitest';
import { Learner } from '../../check/learner.ts';
import type { Goal } from '../../lesson.ts';

const created = [
  'kubectl run solo --image=nginx',
  'kubectl create job once --image=busybox:1.36 -- true',
  'kubectl expose deployment web --port=80',
];
const setup = [
  'kubectl create deployment web --image=nginx',
  'kubectl create configmap settings --from-literal=MODE=test',
  'kubectl set env deployment/web --from=configmap/settings',
  'kubectl create cronjob backup --image=busybox:1.36 --schedule=@yearly -- true',
  ...created,
];
const containers = [{ env: [{ name: 'MODE', value: 'live' }] }];
const goals: Goal[] = [
  { id: 'unchanged', cel: 'changesIn("default") == []' },
  { id: 'system', always: 'changesIn("kube-system") + changes(start.nodes) == []' },
  { id: 'ready', cel: '(allDaemonsets + deployments + jobs + nodes).all(o, isReady(o))' },
  {
    id: 'job',
    cel: 'size(podsOf(jobs.byName("once"))) == 1 && commandOf(cj["backup"]) == ["true"]',
  },
  { id: 'running', cel: 'runningContainersOf(deploy["web"]).map(c, c.env["MODE"]) == ["test"]' },
  { id: 'schedule', assert: { kind: 'CronJob', spec: { schedule: '0 0 1 JAN *' } } },
  { id: 'live', assert: { kind: 'Deployment', spec: { template: { spec: { containers } } } } },
];

test('restarting and recreating objects changes nothing, but editing a ConfigMap does', () => {
  const learner = new Learner({
    id: 'all',
    minutes: 1,
    world: { name: 'three-nodes', seed: 1 },
    setup: {
      apply: [],
      run: setup.map((command) => ({ command })),
      until: 'isReady(deploy["web"])',
    },
    names: {},
    steps: [{ id: 'step', goals, hints: [] }],
  });
  expect(learner.setUp()).toBe(true);
  learner.begin('step');
  learner.click('kubectl rollout restart deployment web');
  learner.click('kubectl delete pod/solo job/once service/web');
  expect(learner.checkpoint('deleted').missed).toContain('unchanged');
  for (const command of created) learner.click(command);
  learner.settle(30_000);
  expect(learner.checkpoint('recreated').missed).toEqual(['live']);
  learner.click(
    'kubectl debug $(kubectl get pods -l app=web -o name) --image=busybox:1.36 -- sleep 600',
  );
  learner.settle(10_000);
  expect(learner.checkpoint('debugged').missed).toEqual(['live']);
  learner.click(`kubectl patch configmap settings -p '{"data":{"MODE":"live"}}'`);
  expect(learner.checkpoint('edited').missed).toEqual(['unchanged']);
});
