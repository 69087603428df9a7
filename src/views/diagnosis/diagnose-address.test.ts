import { expect, test, vi } from 'vitest';
import { diagnoseAddress } from './diagnose-address.ts';
import type { RequestOrigin } from './diagnosis.ts';
import { observedPlayer } from './testing.ts';

vi.setConfig({ testTimeout: 60_000 });

let { player, world } = observedPlayer();
const run = (line: string): string => player.command('console', line).trim();
const field = (object: string, path: string): string =>
  run(`kubectl get ${object} -o jsonpath='{${path}}'`);
const github = 'https://raw.githubusercontent.com';
const client = { pod: { name: 'client', namespace: 'other' } };

/** Sends a request with curl, and expects a cause exactly if it fails. */
async function check(url: string, expected?: object, from: RequestOrigin = {}): Promise<void> {
  const prefix = from.pod
    ? 'kubectl exec client -n other --'
    : from.machine
      ? `ssh ${from.machine}`
      : '';
  const output = run(`sleep 2; ${prefix} curl -fso /dev/null -m 1 ${url} && echo loaded`);
  const { diagnosis, instead } = await diagnoseAddress(world, url, from);
  const chain = diagnosis?.chain.map(({ kind }) => kind).join(' ');
  expect.soft(output.endsWith('loaded'), url).toBe(expected === undefined);
  if (expected === undefined) expect.soft(diagnosis, url).toBeUndefined();
  else expect.soft({ ...diagnosis?.cause, instead, chain }, url).toMatchObject(expected);
}

test('follows a node port to its Pods, also by the name of the node', async () => {
  await check('worker-1:30080', { is: 'machinePortClosed' });
  run('kubectl create service nodeport web --tcp=80:8080 --node-port=30080');
  await check('worker-1:30080', { is: 'selectorMatchesNothing', selector: 'app=web' });
  run('kubectl create deployment web --image=nginx');
  await check('192.168.56.11:30080', { is: 'noReadyEndpoint' });
  run('kubectl rollout status deployment web');
  await check('worker-1:30080', { is: 'targetPortClosed', found: '80' });
  run(`kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`);
  await check('worker-1:30080');
});

test('explains a wrong address, and offers the right one', async () => {
  const instead = '192.168.56.11:30080';
  const clusterIp = field('service web', '.spec.clusterIP');
  await check('192.168.56.11:80', { is: 'notTheNodePort', instead });
  await check('192.168.56.11:3080', { is: 'machinePortClosed', instead });
  await check('localhost:30080', { is: 'nodePortOnLocalhost', instead });
  await check(clusterIp, { is: 'addressOnlyInCluster', instead });
  await check(clusterIp, undefined, { machine: 'worker-1' });
  await check(field('pods', '.items[0].status.podIP'), {
    is: 'addressOnlyInCluster',
    chain: 'Pod',
  });
  await check('web.default.svc.cluster.local', { is: 'hostOnlyInCluster', instead });
  await check('worker1:30080', { is: 'hostUnknown', instead: 'worker-1:30080' });
  await check('192.168.56.99', { is: 'addressUnused' });
  await check('nginx.org');
  run(`kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`);
  await check('192.168.56.10:30080', { is: 'noLocalEndpoint' });
});

test('follows kubectl port-forward', async () => {
  run('kubectl port-forward deployment/web 8080:81 &>/dev/null &');
  await check('localhost:8080', {});
  run('sleep 1');
  const { diagnosis } = await diagnoseAddress(world, 'localhost:8080');
  expect(diagnosis?.cause).toEqual({ is: 'forwardedPortClosed', wanted: '81', found: '80' });
  run('kubectl port-forward deployment/web 8080:80 >/dev/null &');
  await check('localhost:8080');
  await check('localhost', { is: 'localPortClosed', instead: 'localhost:8080' });
});

test('resolves names as a Pod does', async () => {
  run(
    'kubectl create namespace other; sleep 1; kubectl run client -n other --image=nginx; sleep 15',
  );
  await check('web', { is: 'hostInOtherNamespace', own: 'other' }, client);
  await check('web', { is: 'hostInOtherNamespace' }, { pod: { name: 'gone', namespace: 'other' } });
  await check('wbe', { is: 'hostIsNoService' }, client);
  await check('web.default:30080', { is: 'servicePortUnknown', instead: 'web.default:80' }, client);
  await check('localhost:81', { is: 'podPortClosed', found: '80' }, client);
  await check('web.default', undefined, client);
});

test('follows the rules of an Ingress', async () => {
  run('kubectl create ingress web --rule=shop.local/=web:80 --rule=shop.local/api=web:81');
  await check('shop.local', { is: 'hostNotInHostsFile', ip: '192.168.56.11' });
  run('echo "192.168.56.11 shop.local" | sudo tee -a /etc/hosts');
  await check('shop.local', { is: 'noIngressController' });
  run(
    `kubectl apply -f ${github}/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml`,
  );
  run('kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller');
  const port = field(
    '-n ingress-nginx service ingress-nginx-controller',
    '.spec.ports[0].nodePort',
  );
  const shop = `shop.local:${port}`;
  await check('shop.local', { is: 'notTheNodePort', instead: shop });
  await check(shop, { is: 'ingressClassNotServed' });
  run(`kubectl patch ingress web -p '{"spec":{"ingressClassName":"nginx"}}'; sleep 3`);
  await check(shop);
  await check(`worker-1:${port}`, { is: 'noRuleForHost', instead: shop });
  await check(`${shop}/cart`, { is: 'noRuleForPath', found: '/ (Exact), /api (Exact)' });
  await check(`${shop}/api`, { is: 'backendPortUnknown' });
  run(
    'kubectl port-forward -n ingress-nginx service/ingress-nginx-controller 8081:80 >/dev/null &',
  );
  await check('localhost:8081', { is: 'noRuleForHost' });
  run(`kubectl apply -f ${github}/kubernetes-sigs/kube-network-policies/main/install.yaml`);
  run(
    `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}' | kubectl apply -f -; sleep 15`,
  );
  await check(shop, { is: 'policyBlocksRequest', chain: 'Ingress Service NetworkPolicy' });
  await check('web.default', { is: 'policyBlocksRequest', from: 'client' }, client);
  run('kubectl delete networkpolicy/deny ingress/web');
});

test('follows the routes of a Gateway', async () => {
  const fabric = `${github}/nginx/nginx-gateway-fabric/v2.2.2/deploy`;
  const apply = (kind: string, spec: string): string =>
    run(
      `echo '{apiVersion: gateway.networking.k8s.io/v1, kind: ${kind}, metadata: {name: web}, spec: {${spec}}}' | kubectl apply -f -`,
    );
  const route = (listener: string): string =>
    apply(
      'HTTPRoute',
      `parentRefs: [{name: web, sectionName: ${listener}}], rules: [{matches: [{path: {type: Exact, value: /}}], backendRefs: [{name: web, port: 80}]}]`,
    );
  run(
    'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/standard-install.yaml',
  );
  run(`kubectl apply -f ${fabric}/crds.yaml; kubectl apply -f ${fabric}/nodeport/deploy.yaml`);
  apply(
    'Gateway',
    'gatewayClassName: nginx, listeners: [{name: public, port: 80, protocol: HTTP}]',
  );
  run('sleep 50');
  await check('web-nginx.default', { is: 'noRuleForHost' }, client);
  route('http');
  await check('web-nginx.default', { is: 'listenerUnknown' }, client);
  route('public');
  await check('web-nginx.default', undefined, client);
  await check('web-nginx.default/cart', { is: 'noRuleForPath' }, client);
});

test("knows minikube's machine and tunnel", async () => {
  ({ player, world } = observedPlayer('minikube'));
  await check('192.168.49.2:30080', { is: 'machinePoweredOff' });
  run('minikube start');
  run('kubectl create deployment web --image=nginx; kubectl rollout status deployment web');
  run('kubectl expose deployment web --port=80 --type=LoadBalancer');
  const ip = field('service web', '.spec.clusterIP');
  await check(ip, { is: 'addressOnlyInCluster' });
  run('minikube tunnel >/dev/null &');
  await check(ip);
});
