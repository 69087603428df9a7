import { expect, test } from 'vitest';
import { findDeployables } from '../../src/programs/deployables/find-deployables.ts';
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

const find = (tree: Tree) => findDeployables(filesOf(tree));
const [web, db] = [deployment('web'), deployment('db')];
const utf16 = (text: string): string => `\udcff\udcfe${text.replaceAll(/[^]/g, '$&\0')}`;
const usesSecret = deployment('web', { container: ', envFrom: [{secretRef: {name: keys}}]' });

test.each<[string, Tree, string[]]>([
  [
    'nothing among the files of tools',
    {
      'compose.yaml': 'services: {}',
      'package.json': '{"kind": "x", "apiVersion": 1}',
      '.github/web.yaml': web,
      'skaffold.yaml': object('Config', 'a', '', 'skaffold/v4'),
      'template.yaml': `{{- if .a }}\n${web}`,
      'patch.yaml': object('Deployment', 'web', 'spec: {replicas: 2}', 'apps/v1'),
    },
    [],
  ],
  [
    'a chart without its subcharts, templates and libraries',
    {
      'web/Chart.yaml': chart('web'),
      'web/templates/a.yaml': web,
      'web/charts/db/Chart.yaml': chart('db'),
      'web/charts/db/templates/a.yaml': db,
      'common/Chart.yaml': chart('common', 'type: library'),
    },
    ['app/web'],
  ],
  [
    'an overlay before its base, and no component or patch',
    {
      'base/kustomization.yaml': 'resources: [web.yaml]',
      'base/web.yaml': web,
      'overlays/prod/kustomization.yaml':
        'resources: [../../base]\npatches: [{path: patches/web.yaml}]',
      'overlays/prod/patches/web.yaml': web,
      'tls/kustomization.yaml': 'kind: Component',
    },
    ['app/overlays/prod', 'app/base'],
  ],
  [
    'subfolders that refer to each other as one',
    {
      'web/web.yaml': deployment('web', { container: ', args: [http://db]' }),
      'db/db.yaml': db + service('db'),
    },
    ['app'],
  ],
  [
    'unrelated exercises apart',
    { 'ch1/a.yaml': web, 'ch2/a.yaml': db },
    ['app/ch1/a.yaml', 'app/ch2/a.yaml'],
  ],
  [
    'environments apart',
    { 'k8s/dev/a.yaml': web, 'k8s/prod/a.yaml': db },
    ['app/k8s/dev/a.yaml', 'app/k8s/prod/a.yaml'],
  ],
  [
    'a second version of an object alone',
    { 'db.yaml': db, 'web.yaml': web, 'web-v2.yaml': web },
    ['app', 'app/web-v2.yaml'],
  ],
  [
    'an application before a larger example',
    { 'examples/a.yaml': web + db, 'web.yaml': web },
    ['app/web.yaml', 'app/examples/a.yaml'],
  ],
  [
    'what the README deploys first',
    { 'a/a.yaml': web + db, 'b/b.yaml': web, 'README.md': '`kubectl apply -f ./b/b.yaml`' },
    ['app/b/b.yaml', 'app/a/a.yaml'],
  ],
  ...[
    'kubectl apply -k github.com/jane/app/base?ref=v1',
    'kustomize build base | kubectl apply -f -\nkustomize build extra > extra.txt',
  ].map((readme): [string, Record<string, string>, string[]] => [
    `a base before its overlay if the README says ${readme.split('\n')[0]}`,
    {
      'base/web.yaml': web,
      'base/kustomization.yaml': 'resources: [web.yaml]',
      'extra/kustomization.yaml': 'resources: [../base]',
      'README.md': readme,
    },
    ['app/base', 'app/extra'],
  ]),
  [
    'a folder first, if the README deploys it file by file',
    {
      'k8s/db.yaml': db,
      'k8s/service.yaml': service('web'),
      'k8s/web.yaml': web,
      'k8s/web-new.yaml': web,
      'README.md': 'kubectl apply -f k8s/db.yaml -f k8s/service.yaml -f k8s/web-new.yaml',
    },
    ['app/k8s', 'app/k8s/web-new.yaml'],
  ],
  [
    'an Ingress controller apart from the application, and after it',
    {
      'k8s/controller.yaml':
        deployment('a') + deployment('b') + object('IngressClass', 'a', '', 'networking.k8s.io/v1'),
      'k8s/web.yaml': web,
      'README.md': 'kubectl apply -f k8s/controller.yaml',
    },
    ['app/k8s/web.yaml', 'app/k8s/controller.yaml'],
  ],
  [
    'files from Windows',
    { 'a/a.YML': `\ufeff${web.replaceAll('\n', '\r\n')}`, 'b/b.yaml': utf16(db) },
    ['app/a/a.YML', 'app/b/b.yaml'],
  ],
  [
    'a Dockerfile only if no manifest names its image',
    {
      'web.yaml': deployment('web', { image: 'jane/shop-web:1' }),
      'web/Dockerfile': 'FROM nginx',
      'tool/Dockerfile': 'FROM nginx',
    },
    ['app/web.yaml', 'app/tool/Dockerfile'],
  ],
])('finds %s', (_, tree, paths) => {
  expect(find(tree).map(({ path }) => path)).toEqual(paths);
});

test.each<[string, Tree, string[]]>([
  ['a folder', { 'a.yaml': web, 'b.yaml': db }, ['kubectl apply -f ~/app']],
  [
    'a folder with other JSON',
    { 'a.yaml': web, 'b.yaml': db, 'package.json': '{}' },
    ['kubectl apply -f ~/app/a.yaml -f ~/app/b.yaml'],
  ],
  [
    'nested folders',
    { 'k8s/a/a.yaml': web, 'k8s/b/b.yaml': db },
    ['kubectl apply -R -f ~/app/k8s'],
  ],
  [
    'a Secret from elsewhere',
    {
      'k8s/web.yaml': usesSecret,
      'extras/keys.yaml': object('Secret', 'keys'),
      'extras/other.yaml': object('Secret', 'other'),
    },
    ['kubectl apply -f ~/app/extras/keys.yaml -f ~/app/k8s/web.yaml'],
  ],
  [
    'a path that a shell would run',
    { '$(id) a.yaml': web },
    ["kubectl apply -f ~/'app/$(id) a.yaml'"],
  ],
  [
    'an image that only a build can supply',
    {
      'k8s/a.yaml': deployment('web', { image: 'shop:1' }),
      'docker/Dockerfile': 'FROM nginx\nCOPY index.html /',
      'index.html': '',
    },
    [
      'docker build -t shop:1 -f ~/app/docker/Dockerfile ~/app',
      'minikube image load shop:1',
      'kubectl apply -f ~/app/k8s/a.yaml',
    ],
  ],
  [
    'such an image that is always pulled',
    { 'a.yaml': deployment('web', { image: 'shop' }), Dockerfile: 'FROM nginx' },
    ['standin shop', 'kubectl apply -f ~/app/a.yaml'],
  ],
  [
    'a chart that refuses its defaults',
    {
      'Chart.yaml': chart('web'),
      'values.yaml': 'key: ""',
      'demo.yaml': 'key: a',
      'templates/a.yaml': `# {{ required "no key" .Values.key }}\n${web}`,
    },
    ['helm upgrade --install web ~/app -f ~/app/demo.yaml'],
  ],
  [
    'a chart with a dependency',
    {
      'Chart.yaml': chart(
        'web',
        'dependencies: [{name: db, version: 1.x.x, repository: "https://example.com"}]',
      ),
    },
    ['helm dependency update ~/app', 'helm upgrade --install web ~/app'],
  ],
])('writes the commands for %s', (_, tree, commands) => {
  expect(find(tree)[0]?.commands).toEqual(commands);
});

test.each<[Tree, object]>([
  [{ 'a.yaml': usesSecret }, { type: 'missing-objects', names: ['secret/keys'] }],
  [
    { 'a.yaml': web, 'b.yaml': custom('Mesh') },
    { type: 'left-out', names: ['b.yaml'] },
  ],
  [{ 'a.yaml': web + custom('Mesh') }, { type: 'unknown-kinds', names: ['Mesh (example.com/v1)'] }],
  [
    { 'a.yaml': `${web}\tbad: [` },
    { type: 'error', message: expect.stringContaining('a.yaml: yaml: line') },
  ],
  [
    { 'kustomization.yaml': 'resources: [gone.yaml]' },
    { type: 'error', message: expect.stringContaining('gone.yaml') },
  ],
  [{ 'Chart.yaml': 'name: [' }, { type: 'error', message: expect.stringContaining('Chart.yaml') }],
])('names what stands in the way (%#)', (tree, caveat) => {
  expect(find(tree)[0]?.caveats).toEqual([caveat]);
});

test('each values file of a chart is a variant with its own needs', () => {
  const [found] = find({
    'Chart.yaml': chart('web'),
    'values.yaml': 'type: ClusterIP',
    'values-prod.yaml': 'type: LoadBalancer',
    'artifacthub.yml': 'owners: []',
    'templates/a.yaml': service('web', '{{ .Values.type }}'),
  });
  expect(found).toMatchObject({
    needs: { loadBalancer: false },
    variants: [{ valuesFile: 'app/values-prod.yaml', needs: { loadBalancer: true } }],
  });
});

test('works out what objects need of a cluster', () => {
  const container =
    ', ports: [{containerPort: 80, hostPort: 80}], resources: {requests: {cpu: 0.5}, limits: {memory: 1Gi}}';
  const objects = [
    deployment('web', { container, replicas: '4' }),
    claim('a') +
      claim('b', ', storageClassName: efs', 'ReadWriteMany') +
      claim('c', ', storageClassName: ""'),
    ingress('a') + ingress('b, annotations: {kubernetes.io/ingress.class: gce}'),
    object('Gateway', 'a', 'spec: {gatewayClassName: istio}', 'gateway.networking.k8s.io/v1'),
    object('HorizontalPodAutoscaler', 'a', '', 'autoscaling/v2') + crd('Unused'),
  ];
  expect(find({ 'a.yaml': objects.join('') })[0]?.needs).toEqual({
    storageClasses: ['', 'efs'],
    sharedClasses: ['efs'],
    ingressClasses: ['', 'gce'],
    annotatedIngressClasses: ['gce'],
    gatewayClasses: ['istio'],
    loadBalancer: false,
    metrics: true,
    nodes: 4,
    cpuMillis: 2000,
    memoryBytes: 4 * 2 ** 30,
  });
});

test.each(['null', '[]', '7', 'x', '[[null]]', '{a: []}'])('a field may be %s', (value) => {
  const odd = `{selector: {}, replicas: ${value}, template: {spec: {containers: ${value}, volumes: ${value}}}}`;
  const tree = {
    'a/a.yaml':
      object('Deployment', `a, annotations: ${value}`, `spec: ${odd}`, 'apps/v1') +
      object('Ingress', `a, annotations: ${value}`),
    'b/kustomization.yaml': `resources: ${value}\npatches: ${value}`,
    'c/Chart.yaml': chart('c', `dependencies: ${value}`),
    'c/values.yaml': value,
    'c/other.yaml': value,
    'd/a.yaml': object('List', 'a', `items: ${value}`),
  };
  expect(find(tree).length).toBeGreaterThanOrEqual(3);
});
