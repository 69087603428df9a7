/** The offers' commands, run in a world. */
import { expect, test } from 'vitest';
import { fitOf } from '../../src/lib/deployables/fit.ts';
import { storeFiles } from '../../src/lib/import/stored-files.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { deployOffersAt, featuresOf, newCloud } from '../../src/views/queries/deploy-offers.ts';
import { isInput } from '../../src/world/index.ts';
import {
  chart,
  claim,
  crd,
  custom,
  deployment,
  filesOf,
  ingress,
  object,
  service,
  type Tree,
} from './files.ts';

const cloud = new DiagramHarness('cloud@1.37');

function offerIn(world: DiagramHarness, tree: Tree, top: string) {
  const input = { type: 'files', files: storeFiles(filesOf(tree, `${top}/`)) } as const;
  world.give(input);
  return deployOffersAt(world.engine, [{ at: 0, input }], 'latest').offers[0]!;
}

test('the description of a new cloud matches the world', () => {
  const { cpuMillis, memoryBytes, pool: _pool, storageClasses, ...rest } = newCloud;
  const real = featuresOf(cloud.engine.observer.cluster, cloud.engine.definition, ['default']);
  expect(real).toMatchObject(rest);
  expect(new Set(real.storageClasses.map(({ name }) => name))).toEqual(
    new Set(storageClasses.map(({ name }) => name)),
  );
  expect(real.cpuMillis / cpuMillis).toBeCloseTo(1.02, 1);
  expect(real.memoryBytes / memoryBytes).toBeCloseTo(1.02, 1);
});

const inNamespace = (name: string): string =>
  deployment(name, { metadata: `, namespace: ${name}` });
const switchedOff =
  'dependencies: [{name: cache, version: ">2.1", repository: "https://example.com", condition: cache.enabled}]';
const mounting = (name: string) => ({
  container: ', volumeMounts: [{name: a, mountPath: /a}]',
  pod: `, volumes: [{name: a, persistentVolumeClaim: {claimName: ${name}}}]`,
});

test.each<[string, string, Tree]>([
  ['odd', `jane's "a,b" $HOME 应用`, { 'a.yaml': inNamespace('odd'), 'b.yaml': service('odd') }],
  ['late', 'late', { 'a.yaml': inNamespace('late'), 'z.yaml': object('Namespace', 'late') }],
  ['crds', 'crds', { 'a.yaml': deployment('crds') + custom('Cat'), 'setup/crd.yaml': crd('Cat') }],
  ['mixed', 'mixed', { 'a.yaml': custom('Dog') + crd('Dog') + deployment('mixed') }],
  [
    'overlay',
    'overlay',
    {
      'kustomization.yaml': 'namespace: overlay\nresources: [a.yaml]',
      'a.yaml': custom('Fox') + crd('Fox') + deployment('overlay'),
    },
  ],
  [
    'chart',
    'my chart',
    {
      'Chart.yaml': chart('My_Chart', switchedOff),
      'values.yaml': 'cache: {enabled: false}',
      'templates/a.yaml': deployment('chart'),
    },
  ],
  [
    'parent',
    'parent',
    {
      'Chart.yaml': chart(
        'parent',
        'dependencies: [{name: lib, version: 1.0.0, repository: "file://lib"}]',
      ),
      'lib/Chart.yaml': chart('lib', 'type: library'),
      'lib/templates/_a.tpl': `{{ define "a" }}${deployment('parent')}{{ end }}`,
      'templates/a.yaml': '{{ include "a" . }}',
    },
  ],
  ['site', 'Site-main', { Dockerfile: 'FROM nginx:1.27\nEXPOSE 80' }],
  [
    'disk',
    'disk',
    {
      'a.yaml':
        deployment('disk', mounting('disk')) +
        claim('disk', ', storageClassName: gp2') +
        ingress('a') +
        ingress('b', ', ingressClassName: alb'),
    },
  ],
  [
    'efs',
    'efs',
    {
      'a.yaml':
        deployment('efs', mounting('efs')) +
        claim('efs', ', storageClassName: efs', 'ReadWriteMany'),
    },
  ],
  [
    'large',
    'large',
    {
      'a.yaml': deployment('large', {
        replicas: '4',
        container: ', resources: {requests: {cpu: 1500m}}',
      }),
    },
  ],
])('the commands bring up %s, and can run twice', (name, top, tree) => {
  const { deployable, here } = offerIn(cloud, tree, top);
  const line = [...here.commands, ...deployable.commands].join(' && ');
  const status = `kubectl -n ${deployable.namespaces[0]} rollout status deploy/${name} --timeout 2m`;
  cloud.run(`{ ${line} && ${line} && ${status}; } > ~/.output 2>&1; echo "exit $?" >> ~/.output`);
  expect(here.lacks).toEqual([]);
  expect(cloud.engine.machines.get('laptop')?.files.read('/home/learner/.output')).toMatch(
    /exit 0\n$/,
  );
});

test('another world names what it lacks, and offers the cloud only then', () => {
  const world = new DiagramHarness('three-nodes@1.37');
  const web = deployment('web', {
    replicas: '3',
    container: ', ports: [{containerPort: 80, hostPort: 80}]',
  });
  const needy = offerIn(
    world,
    { 'a.yaml': web + service('web', 'LoadBalancer') + claim('a') + ingress('a') },
    'a',
  );
  expect(needy.here.lacks).toEqual([
    { type: 'storage-class', name: '' },
    { type: 'ingress-class', name: '' },
    { type: 'load-balancer' },
    { type: 'nodes', needed: 3, available: 2 },
  ]);
  expect(needy.inCloud?.lacks).toEqual([]);
  const modest = offerIn(
    world,
    { 'a.yaml': deployment('web') + claim('a', ', storageClassName: ""') },
    'b',
  );
  expect([modest.here.lacks, modest.inCloud]).toEqual([[], undefined]);
  const needs = { ...needy.deployable.needs, sharedClasses: [''], cpuMillis: 99_000 };
  expect(fitOf(needs, newCloud).lacks.map(({ type }) => type)).toEqual(['shared-storage', 'cpu']);
});

test('a session refuses a compressed file that is damaged or too large', () => {
  const [file] = storeFiles(filesOf({ a: 'x'.repeat(11 * 2 ** 20) }));
  const isValid = (...files: unknown[]): boolean => isInput({ type: 'files', files });
  expect([
    isValid(file),
    isValid(file, file),
    isValid({ path: 'a', gzip: 'AAAA'.repeat(9) }),
  ]).toEqual([true, false, false]);
});
