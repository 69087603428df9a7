import { beforeAll, expect, test } from 'vitest';
import { readRequestPaths } from './request-path.ts';
import type { PathStep, RequestPath } from './request-path-data.ts';
import { DiagramHarness } from './testing.ts';

let world: DiagramHarness;
const github = 'https://raw.githubusercontent.com';
const pod = (name: string, node: string, app: string, more = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${app}}},
    spec: {nodeName: ${node}, containers: [{name: web, image: nginx, ports: [{containerPort: 80}], ${more}}]}}`;
const service = (name: string, app: string, port: string, more = '') =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}},
    spec: {selector: {app: ${app}}, ports: [{port: 80, ${port}}], ${more}}}`;
const policy = (name: string, app: string, side: string) =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}},
    spec: {podSelector: {matchLabels: {app: ${app}}}, policyTypes: [${side}]}}`;

beforeAll(() => {
  world = new DiagramHarness();
  world.run(
    `kubectl apply -f ${github}/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml`,
    `kubectl apply -f ${github}/kubernetes-sigs/kube-network-policies/main/install.yaml`,
    `kubectl -n ingress-nginx patch deploy ingress-nginx-controller -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'`,
    `kubectl -n ingress-nginx patch svc ingress-nginx-controller -p '{"spec":{"ports":[{"port":80,"nodePort":30000}]}}'`,
  );
  const probe = 'readinessProbe: {exec: {command: [curl, localhost]}, periodSeconds: 1}';
  const manifests = [
    pod('client', 'worker-1', 'client'),
    pod('web-1', 'worker-2', 'web', probe),
    pod('db', 'worker-2', 'db'),
    ...['a', 'b'].map((name) => pod(name, 'worker-1', 'pair')),
    service('web', 'web', 'nodePort: 30080', 'type: NodePort'),
    service('local', 'web', 'nodePort: 30081', 'type: NodePort, externalTrafficPolicy: Local'),
    service('empty', 'nothing', ''),
    service('wrong', 'web', 'targetPort: 8080'),
    service('db', 'db', ''),
    service('pair', 'pair', ''),
    policy('deny-in', 'db', 'Ingress'),
    policy('deny-out', 'db', 'Egress'),
  ];
  world.apply(`{apiVersion: v1, kind: List, items: [${manifests.join()}]}`);
  world.advance(45_000);
  const rules = [
    '/web*=web:80',
    '/empty=empty:80',
    '/gone=gone:80',
    '/port=db:81',
    '/wrong=wrong:80',
  ];
  world.run(
    `kubectl create ingress shop --class=nginx ${rules.map((rule) => `--rule='shop.test${rule}'`).join(' ')}`,
    'kubectl create ingress classless --rule=other.test/=web:80',
    'sleep 5',
  );
}, 60_000);

function summaryOf(step: PathStep): string {
  switch (step.type) {
    case 'client':
    case 'server':
      return step.pod.replace(/-controller-.*/, '') || step.machine;
    case 'dns':
      return `dns(${step.lookups.map(({ isFound }) => (isFound ? '+' : '-')).join('')})`;
    case 'service':
      return `${step.by}(${step.name.replace(/-controller/, '')})`;
    case 'ingress':
      return `${step.name}(${step.rule})`;
    case 'link':
      return step.by;
    case 'problem':
      return `${step.recorded.cause.is}@${step.machine}`;
    default:
      return step.type;
  }
}

async function latest(): Promise<RequestPath> {
  return (await readRequestPaths(undefined, world.engine))[0]!;
}

async function summary(): Promise<string> {
  const { steps, result } = await latest();
  const end =
    result.type === 'answered' && result.by ? `${result.status} ${result.by}` : result.type;
  return `${steps.map(summaryOf).join(' ')} = ${end.replace(/-controller-.*/, '')}`;
}

const problem = (cause: object, ...names: string[]): object => ({
  recorded: { cause, chain: names.map((name) => ({ name })) },
});
const inPod = (command: string, name = 'client') => `kubectl exec ${name} -- ${command}`;
const viaIngress = (path: string, host = 'shop.test') =>
  `curl -H 'Host: ${host}' 192.168.56.11:30000${path}`;
const clusterIp = "$(kubectl get svc web -o jsonpath='{.spec.clusterIP}')";
const toController = 'laptop network NodePort(ingress-nginx) source ingress-nginx';

test('probes and the traffic of the cluster are not shown', async () => {
  expect(await readRequestPaths(undefined, world.engine)).toEqual([]);
});

test.each([
  [inPod('curl web'), 'client dns(+) ClusterIP(web) overlay web-1 = 200 OK web-1'],
  [inPod('curl web.default'), 'client dns(-+) ClusterIP(web) overlay web-1 = 200 OK web-1'],
  [inPod('curl nope'), 'client dns(----) nameUnresolved@worker-1 = unresolved'],
  [inPod('getent hosts web'), 'client dns(+) = answered'],
  [inPod('curl empty'), 'client dns(+) ClusterIP(empty) selectorMatchesNothing@worker-1 = refused'],
  [
    inPod('curl wrong'),
    'client dns(+) ClusterIP(wrong) overlay web-1 podPortClosed@worker-2 = refused',
  ],
  [
    inPod('curl -m 2 web:81'),
    'client dns(+) ClusterIP(web) servicePortUnknown@worker-1 = unanswered',
  ],
  [
    inPod('curl -m 2 db'),
    'client dns(+) ClusterIP(db) overlay policyBlocksRequest@worker-2 = unanswered',
  ],
  [
    inPod('curl -m 7 web', 'db'),
    'db dns(-) ClusterIP(kube-dns) policyBlocksRequest@worker-2 = unanswered',
  ],
  [inPod('curl localhost'), 'client client = 200 OK client'],
  ['curl 192.168.56.11:30080', 'laptop network NodePort(web) source overlay web-1 = 200 OK web-1'],
  ['curl 192.168.56.12:30081', 'laptop network NodePort(local) web-1 = 200 OK web-1'],
  [
    'curl -m 2 192.168.56.11:30081',
    'laptop network NodePort(local) noLocalEndpoint@worker-1 = unanswered',
  ],
  ['curl 192.168.56.11:30099', 'laptop network worker-1 machinePortClosed@worker-1 = refused'],
  [`curl -m 2 ${clusterIp}`, 'laptop addressOnlyInCluster@laptop = unanswered'],
  [
    `ssh worker-1 ping -c 1 -W 1 ${clusterIp}`,
    'worker-1 ClusterIP(web) serviceIgnoresPing@worker-1 = unanswered',
  ],
  [
    viaIngress('/web'),
    `${toController} shop(shop.test/web) endpoints(web) overlay web-1 = 404 Not Found web-1`,
  ],
  [viaIngress('/other'), `${toController} noRuleForPath@worker-1 = 404 Not Found ingress-nginx`],
  [
    viaIngress('/empty'),
    `${toController} shop(shop.test/empty) endpoints(empty) selectorMatchesNothing@worker-1 = 503 Service Unavailable ingress-nginx`,
  ],
  [
    viaIngress('/gone'),
    `${toController} shop(shop.test/gone) routeTargetMissing@worker-1 = 503 Service Unavailable ingress-nginx`,
  ],
  [
    viaIngress('/port'),
    `${toController} shop(shop.test/port) endpoints(db) backendPortUnknown@worker-1 = 503 Service Unavailable ingress-nginx`,
  ],
  [
    viaIngress('/wrong'),
    `${toController} shop(shop.test/wrong) endpoints(wrong) overlay web-1 podPortClosed@worker-2 = 502 Bad Gateway ingress-nginx`,
  ],
  [
    'kubectl port-forward a 8080:80 & sleep 1; curl localhost:8080; kill %1',
    'laptop laptop port-forward a = 200 OK a',
  ],
])('follows %s', async (command, expected) => {
  world.run(command);
  expect(await summary()).toBe(expected);
});

test('names the NetworkPolicy, and an Ingress that the controller ignores', async () => {
  world.run(inPod('curl -m 1 db'));
  expect((await latest()).steps.at(-1)).toMatchObject(problem({ to: 'db' }, 'deny-in'));
  world.run(viaIngress('/', 'other.test'));
  expect((await latest()).steps.at(-1)).toMatchObject(
    problem({ is: 'ingressClassNotServed' }, 'classless'),
  );
});

test('does not explain an earlier request by a later fault', async () => {
  world.run(inPod('curl wrong'));
  expect((await latest()).steps.at(-1)).toMatchObject({ diagnosis: { cause: { wanted: '8080' } } });
  world.run(`kubectl patch service wrong -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`);
  expect((await latest()).steps.at(-1)).toMatchObject({
    ...problem({ wanted: '8080', found: '80' }, 'web-1'),
    diagnosis: undefined,
  });
});

test('counts an error response as a failure', async () => {
  world.run(viaIngress('/', 'unknown.test'));
  expect((await latest()).tally.map(({ name }) => name)).toEqual(['']);
});

test('counts the Pods that answered, and keeps each request as it was', async () => {
  world.run(inPod(`sh -c 'for i in $(seq 12); do curl pair; done'`), inPod('curl web'));
  world.run('kubectl label pod a b app-', 'sleep 2', inPod('curl pair'));
  const requests = await readRequestPaths(world.subjectOf('Service/pair')?.object, world.engine);
  expect(requests.map(({ result }) => result.type)).toEqual([
    'refused',
    ...Array(4).fill('answered'),
  ]);
  expect(requests[0]?.tally.map(({ name }) => name)).toEqual(['', 'a', 'b']);
  expect(requests[1]?.tally.reduce((sum, { count }) => sum + count, 0)).toBe(12);
  expect(requests[1]?.steps.find(({ type }) => type === 'service')).toMatchObject({
    endpoints: [{ name: 'a' }, { name: 'b' }],
  });
});

test("follows a request through a Gateway, and names a route's problem", async () => {
  const fabric = `${github}/nginx/nginx-gateway-fabric/v2.2.2`;
  const route = (name: string, parent: string) =>
    `{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: ${name}},
      spec: {parentRefs: [{name: gateway, sectionName: ${parent}}], hostnames: [${name}.example.com],
        rules: [{backendRefs: [{name: ${name}, port: 80}]}]}}`;
  world.run(
    'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/standard-install.yaml',
    ...['deploy/crds', 'deploy/default/deploy', 'examples/cafe-example/gateway'].map(
      (file) => `kubectl apply -f ${fabric}/${file}.yaml`,
    ),
  );
  const routes = [...['web', 'gone', 'empty'].map((name) => route(name, 'http')), route('db', 'x')];
  world.apply(`{apiVersion: v1, kind: List, items: [${routes.join()}]}`);
  world.advance(25_000);
  const stepsTo = async (name: string) => {
    world.run(inPod(`curl -H 'Host: ${name}.example.com' gateway-nginx`));
    return (await latest()).steps;
  };
  await stepsTo('web');
  expect(await summary()).toMatch(/ web\(web.example.com\/\) endpoints\(web\) .*= 200 OK web-1$/);
  expect((await stepsTo('db')).at(-1)).toMatchObject(problem({ is: 'listenerUnknown' }, 'db'));
  expect((await stepsTo('gone')).at(-1)).toMatchObject(
    problem({ is: 'routeTargetMissing' }, 'gone'),
  );
  expect((await stepsTo('empty')).at(-1)).toMatchObject(
    problem({ is: 'selectorMatchesNothing' }, 'empty', 'empty'),
  );
}, 60_000);

test('follows a visit in the browser to a cut cable', async () => {
  const visit = { type: 'visit', url: 'http://192.168.56.11:30080/' } as const;
  world.give(visit);
  expect(await summary()).toBe('laptop network NodePort(web) source overlay web-1 = 200 OK web-1');
  world.give({ type: 'fault', fault: { do: 'cut-cable', machine: 'worker-2' } });
  world.give(visit);
  expect(await summary()).toBe(
    'laptop network NodePort(web) source overlay machineCableCut@worker-2 = unanswered',
  );
});
