import { beforeAll, expect, it } from 'vitest';
import { messages } from '../../src/app/locales/en/application.ts';
import { buildGraph } from '../../src/scene/application/build-graph.ts';
import { problemLines } from '../../src/scene/application/facts.ts';
import type { ApplicationGraph } from '../../src/scene/application/graph.ts';
import { layOut } from '../../src/scene/application/layout.ts';
import { outlineOf } from '../../src/scene/application/outline.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { diagnose } from '../../src/views/diagnosis/diagnose.ts';
import { ApplicationCluster } from './cluster.ts';

const nodesOf = ({ sections }: ApplicationGraph) => sections.flatMap(({ nodes }) => nodes);
const problemsOf = (graph: ApplicationGraph) =>
  Object.fromEntries(
    nodesOf(graph)
      .filter(({ problems }) => problems.length > 0)
      .map((node) => [`${node.kind}/${node.name}`, problemLines(node, messages).join('; ')]),
  );
const edgesOf = ({ edges }: ApplicationGraph) =>
  edges.map(
    ({ from, to, isBroken }) =>
      `${from.kind}/${from.name} ${isBroken ? 'x' : '>'} ${to.kind}/${to.name}`,
  );
const checked = { diagnoses: [], allowsExtras: true, opened: new Set<string>() };

const gateway = 'gateway.networking.k8s.io';

let cluster: ApplicationCluster;
let empty: ApplicationGraph;
let working: ApplicationGraph;
let broken: ApplicationGraph;

beforeAll(async () => {
  cluster = new ApplicationCluster();
  empty = cluster.graph();
  const pod = (name: string, container: object, volumes: object[] = []) =>
    cluster.create('Pod', name, { containers: [{ name, image: 'nginx', ...container }], volumes });
  const key = (name: string, optional: boolean) => ({
    name,
    valueFrom: { configMapKeyRef: { name: 'conf', key: name, optional } },
  });
  cluster.run(
    'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/standard-install.yaml; sleep 2',
  );
  const route = (name: string, parent: string, port: number) =>
    cluster.create(
      'HTTPRoute',
      name,
      { parentRefs: [{ name: parent }], rules: [{ backendRefs: [{ name: 'web', port }] }] },
      `${gateway}/v1`,
    );
  cluster.run(
    // nginx listens on port 80, whatever the Pod declares.
    'kubectl create deployment web --image=nginx --port=8080',
    'kubectl expose deployment web --port=81 --target-port=80',
    'kubectl expose deployment web --name=headless --cluster-ip=None --port=1',
    'kubectl expose deployment web --name=udp --protocol=UDP --port=53',
    'kubectl create deployment idle --image=nginx --replicas=0',
    'kubectl expose deployment idle --port=80',
    'kubectl create service externalname outside --external-name=example.com',
    'kubectl create ingress shop --rule=/=web:81 --rule=/a=web:80 --rule=/b=outside:80',
    'kubectl create configmap conf --from-literal=A=1',
  );
  cluster.create('Service', 'manual', { ports: [{ port: 80 }] });
  cluster.create(
    'Gateway',
    'edge',
    { gatewayClassName: 'nginx', listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }] },
    `${gateway}/v1`,
  );
  cluster.create(
    'GatewayClass',
    'nginx',
    { controllerName: 'gateway.nginx.org/nginx-gateway-controller' },
    `${gateway}/v1`,
  );
  route('site', 'edge', 81);
  const storage = { accessModes: ['ReadWriteOnce'], storageClassName: 'manual' };
  cluster.create('PersistentVolume', 'disk', {
    ...storage,
    capacity: { storage: '1Gi' },
    hostPath: { path: '/data' },
  });
  cluster.create('PersistentVolumeClaim', 'data', {
    ...storage,
    resources: { requests: { storage: '1Gi' } },
  });
  pod('good', { env: [key('A', false), key('B', true)] }, [
    { name: 'a', secret: { secretName: 'absent', optional: true } },
    { name: 'b', persistentVolumeClaim: { claimName: 'data' } },
  ]);
  cluster.advance(30_000);
  working = await cluster.markedGraph();

  cluster.run(
    'kubectl create deployment api --image=nginx',
    'kubectl expose deployment api --port=80 --selector=app=apj',
    'kubectl expose deployment web --name=declared',
    'kubectl expose deployment web --name=named --target-port=http',
    'kubectl create ingress bad --rule=a.test/=web:99,tls=cert --rule=/a=gone:80',
    'kubectl create namespace other',
    'kubectl -n other create service clusterip web --tcp=80',
  );
  route('bad', 'lost', 80);
  pod('bad', { env: [key('C', false)], envFrom: [{ configMapRef: { name: 'settings' } }] }, [
    { name: 'a', secret: { secretName: 'token' } },
    { name: 'b', persistentVolumeClaim: { claimName: 'photos' } },
  ]);
  broken = await cluster.markedGraph();
});

it('shows nothing of a new cluster, until a system namespace is opened', async () => {
  expect(empty.sections).toEqual([]);
  const opened = await cluster.markedGraph(['kube-system']);
  expect(edgesOf(opened)).toContain('Service/kube-dns > Deployment/coredns');
  expect(problemsOf(opened)).toEqual(problemsOf(broken));
});

it('links references that work, and marks none of them', () => {
  expect(problemsOf(working)).toEqual({});
  expect(nodesOf(working).map(({ name }) => name)).toContain('manual');
  expect(edgesOf(working).sort()).toEqual([
    'Gateway/edge > HTTPRoute/site',
    'HTTPRoute/site > Service/web',
    'Ingress/shop > Service/outside',
    'Ingress/shop > Service/web',
    'PersistentVolumeClaim/data > PersistentVolume/disk',
    'Pod/good > ConfigMap/conf',
    'Pod/good > PersistentVolumeClaim/data',
    'Service/headless > Deployment/web',
    'Service/idle > Deployment/idle',
    'Service/udp > Deployment/web',
    'Service/web > Deployment/web',
  ]);
});

it('names both sides of each broken reference', () => {
  expect(problemsOf(broken)).toEqual({
    'Service/api': 'Selector needs app=apj; Pods have app=api',
    'Service/web': 'Selector needs app=web; No Pod matches',
    'Service/declared': 'targetPort is 8080; Pods listen on 80',
    'Service/named': 'targetPort is http; Pods have no named port',
    'Ingress/bad': 'Sends to web:99; The Service has port 81',
    'HTTPRoute/bad': 'Sends to web:80; The Service has port 81',
    'ConfigMap/conf': 'Pods need the key C; Its keys: A',
    'ConfigMap/settings': 'Does not exist',
    'Gateway/lost': 'Does not exist',
    'PersistentVolumeClaim/photos': 'Does not exist',
    'Secret/cert': 'Does not exist',
    'Secret/token': 'Does not exist',
    'Service/gone': 'Does not exist',
  });
  expect(edgesOf(broken)).toEqual(
    expect.arrayContaining([
      'Service/api x Deployment/api',
      'Ingress/bad x Service/web',
      'Pod/bad x ConfigMap/conf',
      'Pod/good > ConfigMap/conf',
    ]),
  );
  expect(
    outlineOf(broken, messages).find(({ title }) => title === 'Service api')?.problem,
  ).toContain('Broken reference to Deployment api');
});

it('gives nothing away where the learner must find the problem', () => {
  const graph = cluster.graph(false);
  expect(problemsOf(graph)).toEqual({});
  expect(edgesOf(graph).join()).not.toMatch(/ x |Service\/api/);
  expect(outlineOf(graph, messages).filter(({ problem }) => problem)).toEqual([]);
});

it('links the objects of a picture that an earlier release stored', () => {
  const newer = /^(cards|needs|mappings|podLabels|externalName)$/;
  const stored = JSON.stringify(
    cluster.engine.observer.update(cluster.engine.now, true),
    (key, value) => (newer.test(key) ? undefined : value),
  );
  const graph = buildGraph(applyUpdate(emptyModel(), JSON.parse(stored)), checked);
  expect(edgesOf(graph)).toContain('Service/web > Deployment/web');
});

it('does not take an object that has not arrived after a seek for a missing one', async () => {
  cluster.run('for i in $(seq 300); do kubectl create configmap c$i; done');
  const { observer, now } = cluster.engine;
  const model = applyUpdate(emptyModel(), observer.update(now, true));
  const options = { ...checked, diagnoses: await diagnose(cluster.engine) };
  expect(problemsOf(broken)).toMatchObject(problemsOf(buildGraph(model, options)));
  applyUpdate(model, observer.update(now, false));
  expect(problemsOf(buildGraph(model, options))).toEqual(problemsOf(broken));
});

it("keeps a StatefulSet's claim beside it while the Pod is gone", () => {
  cluster.run(
    'kubectl apply -f https://k8s.io/examples/application/web/web.yaml; sleep 2',
    'kubectl scale statefulset web --replicas=0; kubectl delete pod web-0; sleep 2',
  );
  expect(edgesOf(cluster.graph())).toContain('StatefulSet/web > PersistentVolumeClaim/www-web-0');
  expect([...cluster.model.pods.values()].map(({ name }) => name)).not.toContain('web-0');
});

it("names a route's Gateway in another namespace, and why it refuses the route", async () => {
  const parentRef = { name: 'edge', namespace: 'default' };
  cluster.apply(
    JSON.stringify({
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind: 'HTTPRoute',
      metadata: { name: 'blog', namespace: 'other' },
      spec: { parentRefs: [parentRef] },
    }),
  );
  const { glyphs } = layOut(await cluster.markedGraph(), {
    width: 1006,
    height: 312,
    fontSize: 11,
    isDetailed: false,
    messages,
  });
  const key = cluster.keyOf('HTTPRoute/blog');
  expect(glyphs.find((glyph) => glyph.key === key)?.spans.map(({ text }) => text)).toEqual([
    'HTTPRoute',
    'blog',
    '← Gateway default/edge',
    'Gateway edge reports',
    'NotAllowedByListeners',
  ]);
});

it('resolves references within one cluster', () => {
  const two = new ApplicationCluster('two-clusters');
  two.run(
    'kubectl --context member1 create deployment web --image=nginx',
    'kubectl --context member2 create service clusterip web --tcp=80',
  );
  const { sections, edges } = two.graph();
  expect(sections.map((section) => section.cluster)).toEqual(['member1', 'member2']);
  expect(edges).toEqual([]);
});

it("draws a route of any shape, as a user's own definition allows", async () => {
  const own = new ApplicationCluster();
  const schema = {
    openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  };
  own.apply(
    JSON.stringify({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: {
        name: `httproutes.${gateway}`,
        annotations: { 'api-approved.kubernetes.io': 'unapproved' },
      },
      spec: {
        group: gateway,
        scope: 'Namespaced',
        names: { kind: 'HTTPRoute', plural: 'httproutes' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    }),
  );
  own.advance(2000);
  own.create(
    'HTTPRoute',
    'odd',
    { parentRefs: null, rules: [7, null], hostnames: {} },
    `${gateway}/v1`,
  );
  expect(nodesOf(await own.markedGraph())).toMatchObject([{ name: 'odd', problems: [] }]);
});
