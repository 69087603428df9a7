/** Tests goals and snapshots in a world whose clusters have objects with the same names. */
import { describe, expect, test } from 'vitest';
import { Learner } from '../check/learner.ts';
import { replayRecording } from '../check/recording.ts';
import { restoreSnapshot, takeSnapshot } from '../check/snapshot.ts';
import type { Goal, Lesson } from '../lesson.ts';

const web = { kind: 'Deployment', metadata: { name: 'web' } };
const served = {
  to: { kind: 'Service', name: 'web' },
  success: { is: '>', than: 0 },
  least: 1,
} as const;
const goals: Goal[] = [
  { id: 'two-by-default', assert: { ...web, spec: { replicas: 2 } } },
  { id: 'two-in-member2', cluster: 'member2', assert: { ...web, spec: { replicas: 2 } } },
  { id: 'cel-by-default', cel: 'size(pods) == 2' },
  { id: 'cel-in-member2', cel: 'size(clusters["member2"].pods) == 2' },
  { id: 'start', cel: 'start.clusters["member2"].deploy["web"].spec.replicas == 1' },
  { id: 'name', cel: 'copy.spec.replicas == 2' },
  { id: 'can-by-default', cel: 'can("jane", "list", "pods", "default")' },
  { id: 'can-in-member2', cel: 'can("jane", "list", "pods", "default", "member2")' },
  { id: 'pods-by-default', cel: 'size(podsOf(deploy["web"])) == 2' },
  {
    id: 'pods',
    cel: 'isReady(copy, 2) && size(podsOf(copy)) == 2 && size(startPodsOf(copy)) == 1',
  },
  {
    id: 'containers',
    cel: 'runningContainersOf(copy).map(c, c.cluster) == ["member2", "member2"]',
  },
  { id: 'changes', cel: 'changes(start.copy) == ["Deployment/web spec.replicas"]' },
  { id: 'changes-by-default', cel: 'changesIn("default") != []' },
  { id: 'changes-in-member2', cel: 'size(changesIn("default", [], "member2")) == 1' },
  { id: 'served-by-default', traffic: served },
  { id: 'served-in-member2', cluster: 'member2', traffic: served },
  { id: 'request', cel: 'requests.exists(r, r.cluster == "member2" && r.service == "web")' },
];
const commands = ['member1', 'member2'].flatMap((name) => [
  `kubectl --context ${name} create deployment web --image=nginx`,
  `kubectl --context ${name} create service nodeport web --tcp=80 --node-port=30080`,
]);
const lesson: Lesson = {
  id: 'all',
  minutes: 1,
  world: { name: 'two-clusters', seed: 1 },
  setup: {
    apply: [],
    run: commands.map((command) => ({ command })),
    until: 'clusters.all(c, clusters[c].deploy["web"].status.readyReplicas == 1)',
  },
  names: { copy: 'clusters["member2"].deployments' },
  steps: [{ id: 'step', goals, hints: [] }],
};

describe('a lesson in two-clusters', () => {
  test('sees a change only in its cluster, and a snapshot undoes it', () => {
    const learner = new Learner(lesson);
    expect(learner.setUp()).toBe(true);
    learner.settle(30_000);
    const snapshot = takeSnapshot(learner);
    learner.restart();
    learner.begin('step');
    learner.click('kubectl config use-context member2');
    learner.click('kubectl scale deployment web --replicas=2');
    learner.click('kubectl create rolebinding jane --clusterrole=view --user=jane');
    learner.click('curl -s member2-worker:30080');
    learner.settle(30_000);
    const missed = goals.map(({ id }) => id).filter((id) => id.endsWith('-by-default'));
    expect(learner.checkpoint('changed').missed).toEqual(missed);
    expect(replayRecording(learner.recording, lesson).get('changed')?.missed).toEqual(missed);

    expect(restoreSnapshot(learner, snapshot)).toBe(true);
    const member2 = learner.state.forCluster('member2');
    expect(member2.find('Deployment', 'web', 'default')).toMatchObject({ spec: { replicas: 1 } });
    expect(member2.find('RoleBinding', 'jane', 'default')).toBeUndefined();
  });
});
