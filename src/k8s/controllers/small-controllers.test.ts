import { describe, expect, it } from 'vitest';
import { encodeBase64 } from '../../lib/formats/base64.ts';
import { bootstrapSigner, tokenCleaner } from './bootstrap/bootstrap.ts';
import { detachedSignature } from './bootstrap/jws.ts';
import { csrApproving, csrCleaner, csrSigning } from './certificates/certificates.ts';
import { clusterRoleAggregation } from './cluster-role-aggregation.ts';
import { endpointSliceMirroring } from './endpoints/endpointslice-mirroring.ts';
import { endpointsController } from './endpoints/endpoints.ts';
import { endpointSliceController } from './endpoints/endpointslice.ts';
import { ephemeralVolume } from './ephemeral-volume.ts';
import { nodeIpamController } from './node-ipam.ts';
import { serviceAccountTokens } from './service-account-token.ts';
import { runReconcile, meta, secondsAgo } from './testing.ts';
import { ttlController } from './ttl.ts';

const cluster = (name: string, more: object = {}) => meta(name, { namespace: undefined, ...more });
const pem = (subject: string) =>
  encodeBase64(
    `-----BEGIN CERTIFICATE REQUEST-----\n${encodeBase64(`subject\n${subject}\n`)}\n-----END CERTIFICATE REQUEST-----\n`,
  );

describe('certificates', () => {
  const csr = (spec: object, status: object = {}, ageSeconds = 60) => ({
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: cluster('me', { creationTimestamp: secondsAgo(ageSeconds) }),
    spec: {
      request: pem('CN=jane\nO=dev'),
      signerName: 'kubernetes.io/kube-apiserver-client',
      usages: ['client auth'],
      ...spec,
    },
    status,
  });
  const condition = (type: string, seconds = 10) => ({
    conditions: [{ type, status: 'True', lastUpdateTime: secondsAgo(seconds) }],
  });
  const kubelet = {
    request: pem('CN=system:node:n1\nO=system:nodes'),
    username: 'system:bootstrap:abc',
    signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
    usages: ['digital signature', 'client auth'],
  };

  const signing = csrSigning({ signingCa: undefined, signingDurationMs: 3_600_000 });

  it('an approved request is signed', () => {
    const { status } = runReconcile(signing, 'me', [csr({}, condition('Approved'))]);
    expect(status).toMatchObject({ certificate: expect.any(String) as string });
  });
  it.each<[string, object]>([
    ['it is not approved', csr({})],
    ['it was denied', csr({}, condition('Denied'))],
    ['it is for another signer', csr({ signerName: 'example.com/mine' }, condition('Approved'))],
  ])('not signed: %s', (_, request) => {
    expect(runReconcile(signing, 'me', [request]).status).toBeUndefined();
  });
  it('a client certificate with the server auth usage fails validation', () => {
    const request = csr({ usages: ['client auth', 'server auth'] }, condition('Approved'));
    expect(runReconcile(signing, 'me', [request]).status).toMatchObject({
      conditions: [
        { type: 'Approved' },
        {
          type: 'Failed',
          reason: 'SignerValidationFailure',
          message: 'invalid usage for client certificate: server auth',
        },
      ],
    });
  });
  it("only a kubelet's request triggers a SubjectAccessReview", () => {
    expect(runReconcile(csrApproving, 'me', [csr(kubelet)]).writes).toEqual([
      'create SubjectAccessReview ',
    ]);
    expect(runReconcile(csrApproving, 'me', [csr({})]).writes).toEqual([]);
  });
  it.each<[string, object, string[], number | undefined]>([
    ['pending for an hour', csr({}, {}, 3_600), [], 23 * 3_600_000],
    ['pending for a day', csr({}, {}, 86_400), ['delete CertificateSigningRequest me'], undefined],
    [
      'denied an hour ago',
      csr({}, condition('Denied', 3_600)),
      ['delete CertificateSigningRequest me'],
      undefined,
    ],
  ])('%s', (_, request, writes, wait) => {
    const looked = runReconcile(csrCleaner, 'me', [request]);
    expect([looked.writes, looked.requeueAfterMs]).toEqual([writes, wait]);
  });
});

describe('bootstrap tokens', () => {
  const token = (fields: Record<string, string>) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'bootstrap.kubernetes.io/token',
    metadata: meta('bootstrap-token-abcdef', { namespace: 'kube-system' }),
    data: Object.fromEntries(
      Object.entries(fields).map(([key, text]) => [key, encodeBase64(text)]),
    ),
  });
  const key = 'kube-system/bootstrap-token-abcdef';
  it('are deleted when they expire', () => {
    expect(runReconcile(tokenCleaner, key, [token({ expiration: secondsAgo(1) })]).writes).toEqual([
      `delete Secret ${key}`,
    ]);
    expect(
      runReconcile(tokenCleaner, key, [token({ expiration: secondsAgo(-60) })]).requeueAfterMs,
    ).toBe(60_000);
  });
  it('sign cluster-info', () => {
    const info = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: meta('cluster-info', { namespace: 'kube-public' }),
      data: { kubeconfig: 'x', 'jws-kubeconfig-gone00': 'old' },
    };
    const signing = {
      'token-id': 'abcdef',
      'token-secret': '0123456789abcdef',
      'usage-bootstrap-signing': 'true',
    };
    const [body] = runReconcile(bootstrapSigner, 'kube-public/cluster-info', [
      info,
      token(signing),
    ]).bodies;
    expect((body as typeof info).data).toEqual({
      kubeconfig: 'x',
      'jws-kubeconfig-abcdef': detachedSignature('x', 'abcdef', '0123456789abcdef'),
    });
  });
  it('produce the same signature as openssl', () => {
    // echo -n 'eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9.eA' | openssl dgst -sha256 -hmac 'abcdef.0123456789abcdef' -binary | base64url
    expect(detachedSignature('x', 'abcdef', '0123456789abcdef')).toBe(
      'eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..XM78jH5QyhNWWQf7zeJeQy9GoRCsrnh-7qVCjtXY9fw',
    );
  });
});

it('an aggregated ClusterRole gets the rules of the roles that it selects', () => {
  const rule = (resource: string) => ({ apiGroups: [''], resources: [resource], verbs: ['get'] });
  const labels = { part: 'yes' };
  const sum = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: cluster('sum'),
    aggregationRule: { clusterRoleSelectors: [{ matchLabels: labels }] },
    rules: [],
  };
  const part = (name: string, ...rules: object[]) => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: cluster(name, { labels }),
    rules,
  });
  const [body] = runReconcile(clusterRoleAggregation, 'sum', [
    sum,
    part('b', rule('pods')),
    part('a', rule('nodes'), rule('pods')),
  ]).bodies;
  expect((body as typeof sum).rules).toEqual([rule('nodes'), rule('pods')]);
});

it('a Node gets the TTL annotation once', () => {
  const node = (name: string, ttl?: string) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: cluster(
      name,
      ttl === undefined ? {} : { annotations: { 'node.alpha.kubernetes.io/ttl': ttl } },
    ),
  });
  expect(runReconcile(ttlController, 'a', [node('a')]).bodies).toEqual([
    { metadata: { annotations: { 'node.alpha.kubernetes.io/ttl': '0' } } },
  ]);
  expect(runReconcile(ttlController, 'a', [node('a', '0')]).writes).toEqual([]);
});

it('ephemeral volumes are claims of their Pod', () => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: meta('p'),
    spec: { volumes: [{ name: 'v', ephemeral: { volumeClaimTemplate: { spec: {} } } }] },
  };
  expect(runReconcile(ephemeralVolume, 'x/p', [pod]).writes).toEqual([
    'create PersistentVolumeClaim x/p-v',
  ]);
  const unownedClaim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: meta('p-v'),
    spec: {},
  };
  expect(runReconcile(ephemeralVolume, 'x/p', [pod, unownedClaim]).events[0]).toContain(
    '(pod is not owner)',
  );
});

describe('Endpoints written by hand', () => {
  const service = (selector?: object) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: meta('s'),
    spec: { selector },
  });
  const endpoints = (labels?: object) => ({
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: meta('s', { labels }),
    subsets: [{ addresses: [{ ip: '10.0.0.1' }], ports: [{ port: 80 }] }],
  });
  const slice = {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: meta('s-1', {
      labels: {
        'kubernetes.io/service-name': 's',
        'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',
      },
    }),
    endpoints: [{ addresses: ['10.0.0.1'], conditions: { ready: true } }],
    ports: [{ name: '', port: 80, protocol: 'TCP' }],
  };
  it.each<[string, object[], string[]]>([
    ['are copied', [service(), endpoints()], ['create EndpointSlice x/']],
    ['are copied only once', [service(), endpoints(), slice], []],
    ['unless the Service has a selector', [service({ a: 'b' }), endpoints()], []],
    [
      'unless they have the skip-mirror label',
      [service(), endpoints({ 'endpointslice.kubernetes.io/skip-mirror': 'true' })],
      [],
    ],
    ['lose their slice when they are deleted', [service(), slice], ['delete EndpointSlice x/s-1']],
  ])('%s', (_, objects, writes) =>
    expect(runReconcile(endpointSliceMirroring, 'x/s', objects).writes).toEqual(writes),
  );
});

describe('tokens of service accounts', () => {
  const controller = serviceAccountTokens({ rootCa: 'CA', tokenSigningKey: 'key' } as never);
  const secret = (annotations: object, more: object = {}) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: meta('robot-token', {
      annotations: { 'kubernetes.io/service-account.name': 'robot', ...annotations },
    }),
    type: 'kubernetes.io/service-account-token',
    ...more,
  });
  const robot = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: meta('robot') };
  const writes = (...objects: readonly object[]) => {
    if (controller === undefined) throw new Error('left out');
    return runReconcile(controller, 'x/robot-token', objects as never).writes;
  };

  it('are generated once the account exists', () => {
    expect(writes(robot, secret({}))).toEqual(['update Secret x/robot-token']);
  });
  it.each<[string, object[]]>([
    ['there is no account', [secret({})]],
    ['the account is another one', [robot, secret({ 'kubernetes.io/service-account.uid': 'old' })]],
  ])('are deleted if %s', (_, objects) => {
    expect(writes(...objects)).toEqual(['delete Secret x/robot-token']);
  });
  it('other secrets are left alone', () => {
    expect(writes(robot, secret({}, { type: 'Opaque' }))).toEqual([]);
  });
});

it('an ExternalName Service has no endpoints, even with a selector', () => {
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: meta('db'),
    spec: { type: 'ExternalName', externalName: 'db.example', selector: { app: 'db' } },
  };
  for (const controller of [endpointsController, endpointSliceController]) {
    expect(runReconcile(controller, 'x/db', [service]).writes).toEqual([]);
  }
});

it('a recreated Node gets a new Pod CIDR, not the one that it had before', () => {
  const controller = nodeIpamController({
    allocateNodeCidrs: true,
    clusterCidr: '10.244.0.0/16',
  } as never);
  if (controller === undefined) throw new Error('left out');
  const node = (name: string, uid: string, podCIDR?: string) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: cluster(name, { uid }),
    spec: { podCIDR },
  });
  const given = (...nodes: object[]) =>
    runReconcile(controller, 'nodes', nodes).bodies.map(
      (body) => (body as { spec: { podCIDR: string } }).spec.podCIDR,
    );
  expect(given(node('a', '1'), node('b', '2'))).toEqual(['10.244.0.0/24', '10.244.1.0/24']);
  const a = node('a', '1', '10.244.0.0/24');
  expect(given(a, node('b', '2'))).toEqual(['10.244.1.0/24']);
  expect(given(a, node('b', '3'))).toEqual(['10.244.2.0/24']);
  // There are 256 ranges. Further nodes get none, and no range is assigned twice.
  const many = given(a, ...Array.from({ length: 300 }, (_, i) => node(`n${i}`, `n${i}`)));
  expect(many).toHaveLength(255);
  expect(new Set([...many, '10.244.0.0/24']).size).toBe(256);
});
