import { expect, it } from 'vitest';
import { examine } from './examine.ts';
import { PartCompiler } from './frame.ts';

const pod = (name, image, paths) => ({
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ image, volumeMounts: paths.map((mountPath) => ({ mountPath })) }] },
});
const variables = {
  pods: [pod('db', 'redis', []), pod('web', 'nginx:1.26', ['/a', '/b'])],
  start: { pods: [pod('db', 'redis', []), pod('web', 'nginx:1.27', ['/a', '/b'])] },
  machines: { one: { files: { '/answer': 'no\n', '/var/lib/dpkg/status': 'Package: curl\n' } } },
};
const image = { kind: 'Pod', name: 'web', field: 'spec.containers[].image' };

it.each([
  [
    'pods.exists(p, p.metadata.name == "web" && p.spec.containers[0].image == "nginx:1.27")',
    { subject: image, relation: '==', want: 'nginx:1.27', actual: 'nginx:1.26' },
  ],
  [
    'pods.exists(p, p.metadata.name == "api" && has(p.spec))',
    { is: 'absent', subject: { kind: 'Pod', name: 'api' } },
  ],
  [
    'pods.filter(p, p.metadata.name == "api")[0].spec.hostNetwork',
    { is: 'absent', subject: { kind: 'Pod', name: 'api' } },
  ],
  [
    'pods[1].spec.containers.exists(c, c.volumeMounts.exists(m, m.mountPath in ["/c", "/d"]))',
    { relation: 'in', want: '/c, /d', actual: '/a, /b' },
  ],
  [
    'pods.all(p, !p.spec.containers[0].image.startsWith("nginx"))',
    { subject: image, relation: 'startsWith', isNegated: true, actual: 'nginx:1.26' },
  ],
  [
    'pods.map(p, p.spec) == start.pods.map(p, p.spec)',
    { subject: { field: 'spec.containers.image' }, relation: 'same', want: 'nginx:1.27' },
  ],
  [
    'size(pods) == 2 && machines["one"].files["/answer"].contains("yes")',
    { subject: { machine: 'one', file: '/answer' }, relation: 'contains', actual: 'no' },
  ],
  ['pods.map(p, p.metadata.name) == ["web"]', { subject: { kind: 'Pod' }, actual: 'db, web' }],
  [
    'pods[0].spec.containers.map(c, c.image + "!") == ["a"]',
    { subject: { name: 'db', field: 'spec.containers' }, actual: 'redis!' },
  ],
  ['pods.filter(p, p.metadata.name == "api").map(p, p.kind) == ["Pod"]', { is: 'absent' }],
  ['!has(pods[0].spec) || pods[0].spec == null || size(pods) == 1', { want: '1', actual: '2' }],
  [
    'pods[0].spec.volumes.all(v, v.name == "a")',
    { subject: { field: 'spec.volumes' }, relation: 'set' },
  ],
  ['quantity("1Gi") == quantity("1Gi").add(quantity("1Gi"))', { want: '2Gi', actual: '1Gi' }],
  ['size(pods) > 2', { subject: { kind: 'Pod', isCount: true }, want: '2', actual: '2' }],
  [
    'pods[0].metadata == {"name": dyn("db"), "note": dyn(null)}',
    { want: '{"name":"db","note":null}', actual: '{"name":"db"}' },
  ],
  ['pods[0].spec.containers[0].image == "redis "', { want: '"redis "', actual: '"redis"' }],
])('finds why %s is false', (expression, finding) => {
  expect(examine(expression, new PartCompiler(), (name) => variables[name])).toMatchObject(finding);
});

it("does not name dpkg's database for a missing package", () => {
  const expression = 'machines["one"].files["/var/lib/dpkg/status"].matches("Package: kubeadm")';
  expect(examine(expression, new PartCompiler(), (name) => variables[name])).toBeUndefined();
});
