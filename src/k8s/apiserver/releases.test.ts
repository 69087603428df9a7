/** Tests what each release changed in the API server, and objects that an earlier one stored. */
import { describe, expect, test } from 'vitest';
import type { Status } from '../../api/status.ts';
import type { Table } from '../../api/table.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type Minor, latestRelease, minors, newestOf } from '../../lib/kubernetes/releases.ts';
import type { ApiResponse } from '../client/wire.ts';
import { type Rig, startRig } from './testing.ts';

const apiserverArgs = ['--authorization-mode=RBAC'];
const rigs = minors.map((minor) => startRig({ release: newestOf(minor), apiserverArgs }));

const core = '/api/v1/namespaces/default';
const apps = '/apis/apps/v1/namespaces/default';
const policies = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';
const roles = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/** Sends requests, and returns what a user would read. */
type Probe = (rig: Rig) => string;

const textOf = ({ status, headers, body, notes = [] }: ApiResponse): string =>
  [
    `status ${status}`,
    headers?.['warning']?.replaceAll('\\', ''),
    status < 300 ? JSON.stringify(body) : (body as unknown as Status).message,
    ...notes,
  ].join('\n');

const get =
  (path: string): Probe =>
  (rig) =>
    textOf(rig.request({ method: 'GET', path }));

const post =
  (path: string, spec: JsonObject, metadata: JsonObject = { name: 'a' }): Probe =>
  (rig) =>
    textOf(
      rig.request({ method: 'POST', path, query: { dryRun: 'All' }, body: { metadata, spec } }),
    );

const table =
  (path: string, ...objects: JsonObject[]): Probe =>
  (rig) => {
    for (const body of objects) {
      rig.request({ method: 'POST', path, body });
      rig.run(6_000);
    }
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
    const { columnDefinitions, rows } = rig.request({ method: 'GET', path, headers })
      .body as unknown as Table;
    return [columnDefinitions.map(({ name }) => name), ...rows.map(({ cells }) => cells)].join(
      '\n',
    );
  };

const container = { name: 'c', image: 'nginx' };
const workload = (spec: JsonObject): JsonObject => ({
  selector: { matchLabels: { a: 'b' } },
  template: { metadata: { labels: { a: 'b' } }, spec },
});
const policy = (...cidrs: string[]): JsonObject => ({
  ingress: [{ from: cidrs.map((cidr) => ({ ipBlock: { cidr } })) }],
});
const service = (spec: JsonObject, name = 'a'): Probe =>
  post(`${core}/services`, { ports: [{ port: 80 }], ...spec }, { name });
const defaultClass = (kind: string, name: string): JsonObject => ({
  name,
  annotations: { [`${kind}.kubernetes.io/is-default-class`]: 'true' },
});

const restrictedPod =
  (spec: JsonObject): Probe =>
  (rig) => {
    const labels = { 'pod-security.kubernetes.io/warn': 'restricted' };
    rig.request({
      method: 'POST',
      path: '/api/v1/namespaces',
      body: { metadata: { name: 'strict', labels } },
    });
    return post(
      '/apis/apps/v1/namespaces/strict/deployments',
      workload({ containers: [container], ...spec }),
    )(rig);
  };

const size = { type: 'integer', 'x-kubernetes-validations': [{ rule: 'self < 5' }] };
const openAPIV3Schema = {
  type: 'object',
  properties: { spec: { type: 'object', properties: { size } } },
};
const listDefinitions = table(definitions, {
  metadata: { name: 'ws.ex.com' },
  spec: {
    group: 'ex.com',
    scope: 'Cluster',
    names: { plural: 'ws', kind: 'W' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }],
  },
});

const breakRule: Probe = (rig) => {
  listDefinitions(rig);
  const body = { apiVersion: 'ex.com/v1', kind: 'W', metadata: { name: 'w' }, spec: { size: 9 } };
  return textOf(rig.request({ method: 'POST', path: '/apis/ex.com/v1/ws', body }));
};

const watchList: Probe = (rig) => {
  const watch = rig.watch(`${core}/pods`, {
    sendInitialEvents: 'true',
    resourceVersionMatch: 'NotOlderThan',
    allowWatchBookmarks: 'true',
  });
  return `status ${watch.response?.status}`;
};

const execAsReader: Probe = (rig) => {
  const metadata = { name: 'reader' };
  rig.create(roles, { metadata, rules: [{ verbs: ['get'], apiGroups: [''], resources: ['*'] }] });
  rig.create('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata,
    roleRef: { kind: 'ClusterRole', name: 'reader' },
    subjects: [{ kind: 'User', name: 'jo' }],
  });
  rig.run(100);
  return textOf(
    rig.request({
      method: 'GET',
      path: `${core}/pods/a/exec`,
      headers: { 'impersonate-user': 'jo' },
    }),
  );
};

test.each<[Minor, 'adds' | 'drops', string, Probe]>([
  [
    '1.34',
    'drops',
    '"creationTimestamp":null',
    post(`${apps}/deployments`, workload({ containers: [container] })),
  ],
  [
    '1.34',
    'drops',
    '"creationTimestamp":null',
    post('/apis/authorization.k8s.io/v1/selfsubjectrulesreviews', { namespace: 'a' }, {}),
  ],
  [
    '1.34',
    'drops',
    'workload-leader-election',
    get('/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas'),
  ],
  [
    '1.34',
    'drops',
    'unsupported scope',
    post(`${core}/resourcequotas`, { scopes: ['VolumeAttributesClass'] }),
  ],
  ['1.34', 'adds', 'status 200', watchList],
  [
    '1.34',
    'adds',
    'must specify API group',
    post('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
      maxReplicas: 2,
      scaleTargetRef: { kind: 'Deployment', name: 'a' },
    }),
  ],
  [
    '1.34',
    'adds',
    'SessionAffinity is ignored',
    service({ clusterIP: 'None', sessionAffinity: 'ClientIP' }),
  ],
  [
    '1.34',
    'adds',
    'container "c" uses probe or lifecycle host "db"',
    restrictedPod({
      containers: [{ ...container, livenessProbe: { tcpSocket: { host: 'db', port: 80 } } }],
    }),
  ],
  ['1.35', 'drops', 'runAsNonRoot != true', restrictedPod({ hostUsers: false })],
  ['1.35', 'drops', 'Name,Secrets,Age', table(`${core}/serviceaccounts`)],
  ['1.35', 'adds', 'no more than 63 bytes', service({ selector: { a: 'b'.repeat(64) } })],
  ['1.35', 'adds', 'cannot create resource "pods/exec"', execAsReader],
  ['1.35', 'adds', 'a valid label key must', service({ selector: { 'a/b/c': 'd' } })],
  ['1.35', 'adds', '"PreferClose" is deprecated', service({ trafficDistribution: 'PreferClose' })],
  ['1.35', 'adds', 'Invalid value: 9: failed rule', breakRule],
  ['1.36', 'adds', 'externalIPs is deprecated', service({ externalIPs: ['1.2.3.4'] })],
  ['1.36', 'adds', 'status 201', service({}, '2048')],
  ['1.36', 'drops', 'digit needs Kubernetes 1.36 or later', service({}, '2048')],
  ['1.36', 'adds', 'RFC 1123 label', service({}, 'Web')],
  [
    '1.36',
    'drops',
    'future Kubernetes release: use "1.2.3.4"',
    service({ externalIPs: ['01.2.3.4'] }),
  ],
  ['1.36', 'adds', 'must not have leading 0s', service({ externalIPs: ['01.2.3.4'] })],
  ['1.36', 'adds', 'must not be an IPv4-mapped', service({ externalIPs: ['::ffff:1.2.3.4'] })],
  ['1.36', 'adds', 'bits set beyond the prefix', post(policies, policy('10.0.0.5/24'))],
  [
    '1.36',
    'adds',
    '6.8 (amd64)',
    table('/api/v1/nodes', {
      metadata: { name: 'a' },
      status: { nodeInfo: { kernelVersion: '6.8', architecture: 'amd64' } },
    }),
  ],
  [
    '1.36',
    'adds',
    'a (default)',
    table('/apis/networking.k8s.io/v1/ingressclasses', {
      metadata: defaultClass('ingressclass', 'a'),
      spec: { controller: 'a.b/c' },
    }),
  ],
  ['1.36', 'adds', 'device-taint-eviction-controller', get(roles)],
  ['1.37', 'adds', 'podcertificaterequestcleaner', get(roles)],
  [
    '1.37',
    'drops',
    'early (default)',
    table(
      '/apis/storage.k8s.io/v1/storageclasses',
      ...['early', 'late'].map((name) => ({
        metadata: defaultClass('storageclass', name),
        provisioner: 'a',
      })),
    ),
  ],
  ['1.37', 'adds', 'ws.ex.com,Cluster,v1(storage),', listDefinitions],
  [
    '1.37',
    'drops',
    'forbidden sysctls',
    restrictedPod({
      securityContext: { sysctls: [{ name: 'net.ipv4.tcp_notsent_lowat', value: '1' }] },
    }),
  ],
  ['1.37', 'adds', '"minCompatibilityMinor":"36","gitVersion":"v1.37.', get('/version')],
])('%s %s %s', (minor, change, text, probe) => {
  const index = minors.indexOf(minor);
  const [before, after] = rigs.slice(index - 1, index + 1).map(probe);
  expect(change === 'adds' ? after : before).toContain(text);
  expect(change === 'adds' ? before : after).not.toContain(text);
});

test.each([
  ['1.33', false],
  ['1.34', true],
] as const)('%s starts with a v1 AuthenticationConfiguration: %s', (minor, starts) => {
  const rig = startRig({
    release: newestOf(minor),
    isCold: true,
    apiserverArgs: ['--authentication-config=/config'],
    files: {
      '/config': 'apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration',
    },
  });
  rig.run(5_000);
  expect(rig.writes.length > 0).toBe(starts);
});

test.each([
  ['1.35', false],
  ['1.36', true],
] as const)('%s audits every group for "*": %s', (minor, audits) => {
  const rules = [{ level: 'Metadata', resources: [{ group: '*' }] }];
  const rig = startRig({
    release: newestOf(minor),
    apiserverArgs: ['--audit-policy-file=/policy', '--audit-log-path=/log'],
    files: { '/policy': JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules }) },
  });
  rig.get(`${apps}/deployments`);
  rig.run(5_000);
  expect((rig.machine.files.read('/log') ?? '').includes('deployments')).toBe(audits);
});

describe('after an upgrade', () => {
  const rig = startRig({ apiserverArgs });
  const patch = (path: string, body: JsonObject): string =>
    textOf(
      rig.request({
        method: 'PATCH',
        path,
        headers: { 'content-type': 'application/merge-patch+json' },
        body,
      }),
    );
  const jobs = '/apis/batch/v1/namespaces/default/jobs';
  for (const [path, spec] of [
    [policies, policy('10.0.0.5/24')],
    [`${apps}/statefulsets`, workload({ containers: [{ name: 'no-image' }] })],
    [jobs, { template: { spec: { restartPolicy: 'Never', containers: [container] } } }],
  ] as const)
    rig.request({ method: 'POST', path, body: { metadata: { name: 'old' }, spec } });
  patch(`${roles}/system:monitoring`, {
    metadata: { annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'false' } },
  });
  rig.apiserver.end(0);
  rig.run(1_000);
  rig.startApiserver(latestRelease);
  rig.run(10_000);

  test('an object may keep what has become invalid, but not add to it', () => {
    const path = `${policies}/old`;
    expect(patch(path, { spec: policy('10.1.0.0/16', '10.0.0.5/24') })).toContain('status 200');
    expect(patch(path, { spec: policy('10.0.0.6/24') })).toContain('status 422');
    expect(patch(`${apps}/statefulsets/old`, { spec: { replicas: 0 } })).toContain('status 200');
  });

  test('an immutable template is served in the new form, and can be written back', () => {
    const path = `${jobs}/old`;
    const stored = JSON.stringify(rig.get(path));
    expect(stored).not.toContain('"creationTimestamp":null');
    const body = JSON.parse(stored) as JsonObject;
    expect(textOf(rig.request({ method: 'PUT', path, body }))).toContain('"generation":1');
  });

  test('default roles get the new rules, unless they opt out', () => {
    expect(get(`${roles}/system:kube-scheduler`)(rig)).toContain('deviceclasses');
    expect(get(`${roles}/system:controller:resource-claim-controller`)(rig)).toContain(
      'status 200',
    );
    expect(get(`${roles}/system:monitoring`)(rig)).not.toContain('nodes/metrics');
  });
});

test('a review is refused for a client that accepts only a Table', () => {
  const table = 'application/json;as=Table;v=v1;g=meta.k8s.io';
  const statuses = [table, `${table},application/json`].map(
    (accept) =>
      rigs[0]?.request({
        method: 'POST',
        path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
        headers: { accept },
        body: { spec: { resourceAttributes: { verb: 'get', resource: 'pods' } } },
      }).status,
  );
  expect(statuses).toEqual([406, 201]);
});
