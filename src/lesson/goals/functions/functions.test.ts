import { describe, expect, test } from 'vitest';
import { encodeCertificate } from '../../../lib/x509/certificate.ts';
import { derivePublicKey, encodePrivateKey } from '../../../lib/x509/keys.ts';
import { readYaml } from '../../../lib/yaml/index.ts';
import { ClusterState } from '../../../trace/cluster-state.ts';
import { FieldChecker } from '../../check/fields.ts';
import { examine } from '../finding/examine.ts';
import { PartCompiler } from '../finding/frame.ts';
import { matches } from '../match.ts';
import { LessonScope } from '../scope.ts';
import { Variables } from '../variables.ts';

const manifest = `
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, generation: 1}
  status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  spec:
    replicas: 1
    selector: {matchExpressions: [{key: app, operator: In, values: [web]}]}
    template:
      metadata: {labels: {app: web}}
      spec:
        securityContext: {runAsUser: 1, runAsGroup: 2}
        tolerations: [{key: gpu, operator: Exists, effect: NoSchedule}]
        volumes: [{name: data, emptyDir: {}}, {name: keys, projected: {sources: [{secret: {name: db}}]}}]
        initContainers: [{name: init, image: busybox}]
        containers:
        - name: app
          image: nginx
          command: [serve]
          args: [$(URL)]
          securityContext: {runAsUser: 3}
          ports: [{name: http, containerPort: 80}]
          envFrom: [{prefix: DB_, secretRef: {name: db}}]
          env:
          - {name: COPY, value: $(DB_key)}
          - {name: URL, value: "db/$(COPY)"}
          - {name: KEY, valueFrom: {secretKeyRef: {name: db, key: key}}}
          - {name: NONE, valueFrom: {secretKeyRef: {name: db, key: none, optional: true}}}
          volumeMounts: [{name: data, mountPath: /data/}, {name: keys, mountPath: /data//keys}]
- {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web-1, ownerReferences: [{kind: Deployment, uid: web, controller: true}]}}
- {kind: Pod, metadata: {name: web-1-a, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, uid: web-1, controller: true}]}}
- {kind: Pod, metadata: {name: web-1-b, deletionTimestamp: "2025-01-01T00:00:00Z", ownerReferences: [{kind: ReplicaSet, uid: web-1}]}}
- {kind: Pod, metadata: {name: web-test, labels: {app: web}}}
- {kind: Service, metadata: {name: front}, spec: {selector: {app: web}, clusterIP: 10.96.0.5}}
- {kind: Secret, metadata: {name: db}, data: {key: YWJj}}
- {kind: Namespace, metadata: {name: shop}}
`;
const deleted = 'deletionTimestamp: "2025-01-01T00:00:00Z"';
const web = 'allDeployments.byName("shop", "web")';
const scope = new LessonScope([]);

/** Begins a step with the manifest's objects, and then replaces a text in them. */
function begin(from = '', to = '') {
  const state = new ClusterState();
  const write = (text) => {
    for (const each of readYaml(text)) {
      const namespace = each.kind === 'Namespace' ? undefined : 'shop';
      const metadata = { ...each.metadata, namespace, uid: each.metadata.name };
      state.apply({
        at: 0,
        record: { type: 'write', object: { apiVersion: 'v1', ...each, metadata } },
      });
    }
  };
  write(manifest);
  const lookUp = new Variables(state, { names: [], customKinds: [], clusters: [] }).begin();
  expect(manifest).toContain(from);
  write(manifest.replace(from, to));
  return { state, lookUp, evaluate: (text) => scope.compile(text).value(lookUp) };
}

test.each([
  [`start.${web}.spec.replicas`, 1n],
  [`${web} != null && allDeployments.byName("other", "web") == null`, true],
  [`podSpecOf(${web}).initContainers.byName("init").image`, 'busybox'],
  [`podsOf(${web}).map(p, p.metadata.name)`, ['web-1-a']],
  [`startPodsOf(${web}) == podsOf(${web})`, true],
  ['podsOf(allDeployments.byName("none"))', undefined],
  ['podsSelectedBy(allServices[0]).map(p, p.metadata.name)', ['web-1-a', 'web-test']],
  [`allPods.map(p, selects(${web}.spec.selector, p))`, [true, false, true]],
  [
    `[{"app": "web"}, {"app": "db"}, {}].map(s, selects(s, ${web}.spec.template))`,
    [true, false, false],
  ],
  [
    `[isReady(${web}), isReady(${web}, 2), isReady(allPods[0]), isReady(pods.byName("none"))]`,
    [true, false, false, false],
  ],
  [`envOf(${web})`, { DB_key: 'abc', COPY: 'abc', URL: 'db/abc', KEY: 'abc' }],
  [`["COPY", "URL"].map(v, envSourcesOf(${web})[v])`, ['Secret/db/key', 'literal']],
  [`commandOf(${web}) == ["serve", "db/abc"]`, true],
  ...[
    ['[sh, -c, echo, done]', ['sh', '-c', 'echo']],
    ['[sh, -c, --, echo $0, done]', ['sh', '-c', '--', 'echo $0', 'done']],
    ['[ping, -c, a, b]', ['ping', '-c', 'a', 'b']],
  ].map(([command, words]) => [
    `commandOf(fromYaml("kind: Pod\\nmetadata: {}\\nspec: {containers: [{command: ${String(command)}}]}")[0])`,
    words,
  ]),
  [`mountAt(${web}, "/data").sources`, ['emptyDir']],
  [`mountAt(${web}, "/database").sources`, []],
  [
    `mountAt(${web}, "/data/keys/key")`,
    {
      name: 'keys',
      mountPath: '/data/keys',
      subPath: 'key',
      readOnly: true,
      sources: ['Secret/db'],
    },
  ],
  [`["app", "init"].map(c, securityContextOf(${web}, c).runAsUser)`, [3n, 1n]],
  [`["http", 81, "none"].map(p, portOf(${web}, p))`, [80n, 81n, 0n]],
  [`["gpu=a:NoSchedule", "gpu:NoExecute"].map(t, tolerates(${web}, t))`, [true, false]],
  ['["ready", "/ready", "ready/"].map(p, urlPath(p))', ['/ready', '/ready', '/ready/']],
  ['["/a//b/./", "./a/", "/"].map(p, cleanPath(p))', ['/a/b', 'a', '/']],
  ['cron("*/30 02 ? * MON-FRI")', '0,30 2 * * 1,2,3,4,5'],
  ['cron("@hourly") == cron("0 0-23 * * *")', true],
  ['[cron("0 0 1 * 0-6"), cron("0 0 1 * *")]', ['0 0 * * *', '0 0 1 * *']],
  [String.raw`lines(" a b\r\n\nc\n")`, ['a b', 'c']],
  [String.raw`sorted(words("c, a\nb")) == ["a", "b", "c"]`, true],
])('evaluates %s', (expression, value) => {
  expect(begin().evaluate(expression)).toEqual(value);
});

test.each([
  ['generation: 1', 'generation: 2'],
  ['replicas: 1,', 'replicas: 2,'],
  ['updatedReplicas: 1', 'updatedReplicas: 0'],
])('a Deployment is not ready once %s becomes %s', (from, to) => {
  expect(begin(from, to).evaluate(`isReady(${web})`)).toBe(false);
});

const image = 'Deployment/web spec.template.spec.containers[app].image';

test.each([
  ['nginx', 'httpd', [], [image]],
  ['nginx', 'httpd', ['**.containers[*].image'], []],
  ['nginx', 'httpd', ['Deployment/web spec.template'], []],
  ['nginx', 'httpd', ['Service/*', 'spec.temp', '**.containers[other]'], [image]],
  ['nginx', 'docker.io/library/nginx', [], []],
  ['/data/}', '/data}', [], []],
  ['readyReplicas: 1', 'readyReplicas: 0', [], []],
  ['{labels:', '{annotations: {kubectl.kubernetes.io/restartedAt: now}, labels:', [], []],
  [', emptyDir: {}', '', [], ['Deployment/web spec.template.spec.volumes[data].emptyDir']],
  ['YWJj', 'YWJj, key.pem: YQ==', ['data.key'], ['Secret/db data[key.pem]']],
  ['10.96.0.5', '10.96.0.6', [], []],
  ['10.96.0.5', 'None', [], ['Service/front spec.clusterIP']],
  ['name: front', `name: front, ${deleted}`, ['spec'], ['Service/front']],
  ['name: front', 'name: new', [], []],
  ['web-1-a', `web-1-a, ${deleted}`, [], []],
  ['a, labels: {app: web', 'a, labels: {app: db', [], ['Pod/web-1-a metadata.labels.app']],
])('lists the changes from %s to %s, except %j', (from, to, except, changes) => {
  expect(begin(from, to).evaluate(`changesIn("shop", ${JSON.stringify(except)})`)).toEqual(changes);
});

test.each([
  [{ volumeMounts: [{ mountPath: '/data' }] }, true],
  [{ env: [{ name: 'KEY', value: 'abc' }] }, true],
  [{ env: [{ name: 'KEY', value: 'other' }] }, false],
  [{ env: [{ name: 'DB_key', valueFrom: { secretKeyRef: { name: 'db', key: 'key' } } }] }, true],
  [{ env: [{ name: 'URL', valueFrom: { secretKeyRef: { name: 'db' } } }] }, false],
])('assert compares %j by meaning only if it has the cluster', (container, isMet) => {
  const { state } = begin();
  const part = {
    metadata: { namespace: 'shop' },
    spec: { template: { spec: { containers: [container] } } },
  };
  const object = state.objects.get('web');
  expect([matches(part, object, state), matches(part, object)]).toEqual([isMet, false]);
});

describe('a missed goal', () => {
  test.each([
    [`changes(${web}) == []`, { is: 'changed', actual: image }],
    [`changes(start.allDeployments, ["spec.replicas"]) == []`, { is: 'changed', actual: image }],
    [`true && isReady(${web}, 2)`, { subject: { field: 'spec.replicas' }, actual: '1', want: '2' }],
  ])('explains %s', (expression, why) => {
    expect(examine(expression, new PartCompiler(), begin('nginx', 'httpd').lookUp)).toMatchObject(
      why,
    );
  });

  const absent = { is: 'absent', subject: { kind: 'Pod', name: 'db' } };
  test.each([
    ['isReady(allPods.byName("shop", "db"))', absent],
    ['changes(allPods.byName("shop", "db")) == []', absent],
    [`envOf(${web})["KEY"] == "x"`, { subject: { name: 'web', field: 'env.KEY' }, actual: 'abc' }],
    [
      `podsOf(${web}).all(p, isReady(p))`,
      { subject: { kind: 'Pod', name: 'web-1-a' }, want: 'True' },
    ],
    [
      `tolerates(${web}, "a:NoSchedule")`,
      { subject: { field: 'tolerations' }, want: 'a:NoSchedule' },
    ],
  ])('has a finding for %s', (expression, finding) => {
    expect(examine(expression, new PartCompiler(), begin().lookUp)).toMatchObject(finding);
  });
});

test.each([
  web,
  `${web} != null && changes(${web}, ["spec"]) == [] && ${web}`,
  `podsOf(${web})[0]`,
  `podSpecOf(${web})`,
  `containerOf(${web})`,
  `securityContextOf(${web})`,
  `mountAt(${web}, "/")`,
  `runningContainersOf(${web})[0]`,
])('the checker knows the fields of %s', (value) => {
  const expression = `${value}.typo == 1`;
  expect(new FieldChecker({ names: {} }, [expression]).problemOf(expression)).toContain('"typo"');
});

test("isKeyPair accepts only the certificate's own key", () => {
  const certificate = encodeCertificate({
    commonName: 'jane',
    organizations: [],
    key: derivePublicKey('own'),
  });
  const keys = [encodePrivateKey('own'), encodePrivateKey('other'), ''];
  const expression = `${JSON.stringify(keys)}.map(k, isKeyPair(${JSON.stringify(certificate)}, k))`;
  expect(begin().evaluate(expression)).toEqual([true, false, false]);
});

test("a lesson's name may be that of a function", () => {
  expect(new LessonScope(['words']).compile('words(words)').value(() => 'a b')).toEqual(['a', 'b']);
});
