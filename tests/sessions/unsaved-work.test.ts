/** A saved state has no copy of some work. A replay that loses it must still say so. */
import { expect, test } from 'vitest';
import { minute, second } from '../../src/kernel/index.ts';
import { revisions } from '../../src/lib/corrections.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { sessionHeader } from '../../src/session/session-file.ts';
import { withSavedState } from '../../src/worker/sessions/with-saved-state.ts';
import { defaultEpoch, worldByName } from '../../src/world/definition.ts';
import { openInLaterRelease } from './recorded.ts';

const definition = worldByName('three-nodes@1.37')!;
const start = `kubectl create deployment db --image=postgres:17
kubectl set env deployment/db POSTGRES_PASSWORD=x
kubectl run web --image=nginx --overrides='{"spec":{"volumes":[{"name":"d","hostPath":{"path":"/srv/d"}}],"containers":[{"name":"web","image":"nginx","volumeMounts":[{"name":"d","mountPath":"/data"}]}]}}'
docker run -d --name site nginx
sleep 60`;

/** Every command succeeds and prints nothing, so that only its effects can differ. */
const inputsOf = (work: string) => [
  {
    at: definition.openAt + second,
    input: { type: 'script', run: 1, script: `(${start}\n${work}) &> /dev/null; sleep 5` } as const,
  },
];

/** Saves one piece of work, and replays another in its place. */
function differencesBetween(saved: string, replayed: string) {
  const history = { seed: 1, epoch: defaultEpoch, inputs: inputsOf(saved) };
  const until = definition.openAt + 4 * minute;
  const engine = new HeadlessEngine({ ...history, definition });
  engine.advance(until);
  const session = withSavedState({ ...sessionHeader(definition.name), ...history, until }, engine);
  return openInLaterRelease({ ...session, inputs: inputsOf(replayed) }).differences;
}

const write = (path: string, text = 'kept') => `kubectl exec web -- sh -c 'echo ${text} > ${path}'`;
const sql = (statement: string) => `kubectl exec deploy/db -- psql -U postgres -c "${statement}"`;
const table = sql('create table t (a text)');
const scaleDns = 'kubectl -n kube-system scale deployment coredns --replicas=1';
const taint = 'kubectl taint node control-plane a=b:PreferNoSchedule';
const deleteConfig = 'kubectl -n kube-system delete configmap kubeadm-config';

test.each([
  [write('/note'), 'true', 'file', 'pod/web:/note'],
  [write('/note'), write('/note', 'other'), 'file', 'pod/web:/note'],
  [
    `${write('/data/note')}; kubectl delete pod web`,
    'kubectl delete pod web',
    'file',
    'pod/web:/data/note',
  ],
  ["docker exec site sh -c 'echo kept > /note'", 'true', 'file', 'container/site:/note'],
  [
    `${table}; ${sql("insert into t values ('kept')")}`,
    table,
    'file',
    expect.stringMatching(/^deployment\/db:\/var\/lib\/postgresql\//),
  ],
  [scaleDns, 'true', 'changed', 'Deployment kube-system/coredns'],
  ['true', scaleDns, 'changed', 'Deployment kube-system/coredns'],
  [taint, 'true', 'changed', 'Node control-plane'],
  [deleteConfig, 'true', 'changed', 'ConfigMap kube-system/kubeadm-config'],
])('%s is compared with %s', (saved, replayed, what, object) => {
  expect(differencesBetween(saved, replayed)).toContainEqual({ what, object });
});

test('the same work at another time has no differences', () => {
  const work = [write('/note', '$(date +%T)'), table, scaleDns, taint, deleteConfig].join('\n');
  expect(differencesBetween(work, `sleep 7; ${work}`)).toEqual([]);
});

test('a script that no longer ends is named', () => {
  expect(differencesBetween('true', 'sleep 600')).toMatchObject([{ what: 'unfinished' }]);
});

const typed = (text: string) => ({ type: 'line', terminal: 'console', text }) as const;

test.each([
  ['a line that no shell reads', [typed('sleep 600'), typed('touch a')], ['unfinished']],
  ['a command that the learner left running', [typed('sleep 600')], []],
  ['a command that runs in ssh', [typed('ssh worker-1'), typed('sleep 600')], []],
  ["a lesson's setup", [{ type: 'script', run: 0, script: 'sleep 600' } as const], []],
])('a saved state of 1.0.0, with %s', (_, entered, expected) => {
  const inputs = entered.map((input, i) => ({ at: definition.openAt + (i + 1) * 5_000, input }));
  const until = definition.openAt + minute;
  const record = {
    mark: { at: until, hash: '' },
    revision: revisions['1.0.0'],
    book: {},
    failed: [],
  };
  const session = {
    ...sessionHeader(definition.name),
    seed: 1,
    epoch: defaultEpoch,
    inputs,
    until,
    record,
  };
  expect(openInLaterRelease(session).differences.map(({ what }) => what)).toEqual(expected);
});
