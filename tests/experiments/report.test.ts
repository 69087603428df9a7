import { expect, it } from 'vitest';
import { experimentKinds } from '../../src/lib/experiments/report.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { VisitorLog } from '../../src/trace/visitor-log.ts';
import { scriptOf, soundApplication } from './applications.ts';
import { historyOf, testToEnd } from './harness.ts';

const reportOf = (script, kinds, world = 'three-nodes@1.37') =>
  testToEnd(historyOf(script, { world }), { kinds }).report;
const web = `kubectl create deployment web --image=example/web:1 --port=8080
kubectl expose deployment web
`;
const described = `printf 'image: example/web\\nbase: stand-in\\nreplicas: several\\n' | standin -f -`;

it('has no finding for a sound application, and explains its unavoidable losses', () => {
  const { report } = testToEnd(historyOf(scriptOf(soundApplication())));
  expect(report).toMatchObject({ isFinished: true, outcome: 'passed', findings: [], gaps: [] });
  const verdicts = report.results.map(({ verdict }) => verdict);
  expect(verdicts).toEqual(Array(3 * (1 + experimentKinds.length)).fill('held'));
  expect(report.unavoidable.map(({ reason }) => reason).sort()).toEqual([
    'one-copy-of-data',
    'undetected-node',
  ]);
});

it('gives runs that replay a finding, its proof and its remedy, and leaves the history unchanged', () => {
  const start = historyOf(web + described, { world: 'three-nodes@1.37' });
  const inputs = structuredClone(start.history.inputs);
  const { report, runs, lanes } = testToEnd(start, { kinds: ['delete-pod'] });
  expect(start.history.inputs).toEqual(inputs);
  const requestsOf = ({ run }) => {
    const engine = new HeadlessEngine({
      ...start.history,
      inputs: [...inputs, ...runs[run].inputs],
    });
    const log = new VisitorLog(engine.observer.cluster);
    const requests = [];
    engine.onEntry = (entry) => requests.push(...[log.take(entry)].filter(Boolean));
    engine.advance(runs[run].until);
    return requests;
  };
  const [{ moment, loss, proof, remedy, premises }] = report.findings;
  const failed = requestsOf(moment).filter(({ isServed }) => !isServed);
  expect(failed).toHaveLength(loss.failed);
  expect(failed.map(({ endedAt }) => endedAt)).toContain(moment.at);
  const proven = requestsOf(proof.passed).filter(({ sentAt }) => sentAt > proof.passed.at);
  expect(proven.filter(({ isServed }) => !isServed)).toHaveLength(proof.passed.failed);
  const repeated = requestsOf(remedy.passed).filter(({ sentAt }) => sentAt > remedy.passed.at);
  const [without, withRemedy] = lanes[report.findings[0].id].map((run) =>
    run.lanes.flatMap(({ signs }) => signs).filter(({ shape }) => shape === 'failure'),
  );
  expect(without.length).toBeGreaterThan(0);
  expect(failed.flatMap(({ sentAt, endedAt }) => [sentAt, endedAt])).toEqual(
    expect.arrayContaining(without.map(({ at }) => at)),
  );
  expect(withRemedy).toEqual([]);
  expect(repeated.length).toBeGreaterThan(50);
  expect(repeated.filter(({ isServed }) => !isServed)).toEqual([]);
  expect(premises).toEqual([
    { is: 'field', image: 'example/web:1', field: 'startTime', value: '5s', isDescribed: false },
  ]);
});

it('offers no remedy with which the experiment fails too', () => {
  const quota = 'kubectl create quota one --hard=count/replicasets.apps=1\nsleep 5\n';
  expect(reportOf(quota + web + described, ['delete-pod']).findings).toMatchObject([
    { weakness: 'single-replica', noRemedy: 'failed' },
  ]);
});

it('blames nothing on a Service whose call is optional', () => {
  const script = `${web}kubectl create deployment ads --image=example/ads:1 --port=80
kubectl expose deployment ads
printf 'image: example/web\\nbase: stand-in\\ncalls: {ads: optional}\\n' | standin -f -`;
  const { findings, gaps } = reportOf(script, ['delete-pod']);
  expect(findings.map(({ id }) => id)).toEqual(['single-replica-default-web']);
  expect(gaps.map(({ name }) => name)).toEqual(['no-requests:default/ads']);
});

it.each([
  [
    'a database that root cannot write to',
    'redis:7',
    { securityContext: { capabilities: { drop: ['all'], add: ['CHOWN', 'SETUID', 'SETGID'] } } },
    ['/data'],
  ],
  [
    "a stand-in on a database's port",
    'example/db:1',
    { ports: [{ containerPort: 3306 }] },
    ['/var/lib/mysql'],
  ],
  [
    "Bitnami's Redis on another port",
    'bitnami/redis:7.4',
    { ports: [{ containerPort: 7000 }] },
    ['/bitnami/redis'],
  ],
  ['a Redis that saves nothing', 'redis:7', { args: ['--save', ''] }, []],
])('tests the data of %s', (_, image, fields, lost) => {
  const { db } = soundApplication();
  db.spec.template.spec = { containers: [{ name: 'db', image, ...fields }] };
  const { findings, experiments } = reportOf(scriptOf({ db }), ['delete-pod']);
  expect(experiments).toHaveLength(1);
  expect(findings.map(({ loss }) => loss.directory)).toEqual(lost);
});

it("keeps a volume's sub-paths when it offers a claim", () => {
  const { db } = soundApplication();
  const { spec } = db.spec.template;
  spec.volumes = [{ name: 'data', emptyDir: {} }];
  spec.containers[0].volumeMounts = ['/srv', '/data'].map((mountPath) => ({
    name: 'data',
    mountPath,
    subPath: `at${mountPath}`,
  }));
  const [{ remedy }] = reportOf(scriptOf({ db }), ['delete-pod'], 'cloud@1.37').findings;
  expect(remedy.commands.join()).toContain('persistentVolumeClaim');
  expect(remedy.commands.join()).not.toContain('subPath');
});

it("takes a stand-in for a database if only its Service names the database's port", () => {
  const script = `kubectl create deployment db --image=example/db:1
kubectl expose deployment db --port=5432`;
  expect(reportOf(script, ['delete-pod']).findings).toMatchObject([
    { weakness: 'no-claim', loss: { directory: '/var/lib/postgresql/data' } },
  ]);
});

it('names the data that it cannot test', () => {
  const { db } = soundApplication();
  const container = {
    name: 'db',
    image: 'example/db:1',
    ports: [{ containerPort: 5432 }],
    securityContext: { readOnlyRootFilesystem: true },
  };
  db.spec.template.spec = { containers: [container] };
  expect(reportOf(scriptOf({ db }), ['delete-pod']).gaps).toMatchObject([
    {
      name: 'untestable-data:default/db',
      detail: expect.stringMatching(/^mkdir: .*Read-only file system$/),
    },
  ]);
});

it('explains the requests for a missing Pod of a replicated database, without a finding', () => {
  const { web, webService, db, dbService } = soundApplication();
  web.spec.template.spec.containers[0].env = [{ name: 'DB_URL', value: 'redis://db-0.db:6379' }];
  web.spec.template.spec.topologySpreadConstraints = [];
  const { selector, template } = db.spec;
  template.spec.volumes = [{ name: 'data', emptyDir: {} }];
  template.metadata.annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' };
  Object.assign(db, {
    kind: 'StatefulSet',
    spec: { replicas: 3, serviceName: 'db', selector, template },
  });
  dbService.spec.clusterIP = 'None';
  expect(
    reportOf(scriptOf({ web, webService, db, dbService }), ['delete-pod', 'rollout']),
  ).toMatchObject({
    findings: [],
    unavoidable: [{ reason: 'stateful-pod', workload: { name: 'db' } }],
  });
});

it('tests nothing in a cluster without a workload', () => {
  expect(reportOf('kubectl create configmap a')).toMatchObject({
    isFinished: true,
    outcome: 'untested',
    obstacle: 'no-workloads',
  });
});

it('has a gap for the experiments on nodes in a cluster with one node', () => {
  expect(reportOf(web, ['drain', 'lose-zone'], 'desktop@1.37')).toMatchObject({
    outcome: 'untested',
    gaps: [{ name: 'one-node', detail: 'drain; lose-zone' }],
  });
});
