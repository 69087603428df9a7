import { beforeAll, expect, test, vi } from 'vitest';
import type { VisitorRequest, VisitorTarget } from '../../lib/traffic/visitors.ts';
import { observedPlayer } from '../diagnosis/testing.ts';
import { explainRequest } from './explain-request.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const { player, world } = observedPlayer();
const run = (line: string): string => player.command('console', line);
const github = 'https://raw.githubusercontent.com';
const apply = (object: string): string => `echo '{${object}}' | kubectl apply -f -`;

/** Returns the commands that create a Pod of the shop, and its Service. */
function shop(name: string, env = '', container = '', spec = ''): string {
  const variables = env.replaceAll(/(\w+)=(\S+)/g, '{name: $1, value: "$2"},');
  const pod = `apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {nodeName: worker-2, containers: [{name: shop, image: "kubarium/shop:1.0", env: [${variables}], ${container}}], ${spec}}`;
  return `${apply(pod)}; kubectl create service clusterip ${name} --tcp=80:8080`;
}
const ingress = (backend = 'web:80', path = '/*'): string =>
  `kubectl create ingress web --class=nginx --rule='shop.test${path}=${backend}'`;
const policy = (type: string): string =>
  apply(
    `apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [${type}]}`,
  );
const deletion = 'kubectl delete pod web';
const frontend = shop('web', 'UPSTREAMS=http://cart');

interface Case {
  readonly setup: readonly string[];
  /** A command or a fault, after the visitors have started. */
  readonly command?: string;
  readonly fault?: string;
  /** Selects the failure. Defaults to the first. */
  readonly problem?: VisitorRequest['problem'];
  readonly cause?: object;
  readonly diagnosis?: string;
  readonly path?: string;
}

const cases: Record<string, Case> = {
  'a missing Service': { setup: [], cause: { is: 'targetMissing' }, path: 'Service' },
  'a wrong selector': {
    setup: [shop('web'), 'kubectl set selector service web app=wbe'],
    cause: { is: 'noReadyEndpoint' },
    diagnosis: 'selectorMismatch',
    path: 'Service',
  },
  'a slow start without a probe': {
    setup: [shop('web', 'START_SECONDS=60')],
    cause: { is: 'notListening', hasProbe: false },
    diagnosis: 'podPortClosed',
  },
  'a wrong port': {
    setup: [shop('web', 'PORT=9090')],
    diagnosis: 'targetPortClosed',
  },
  'a loopback address': { setup: [shop('web', 'BIND=127.0.0.1')], diagnosis: 'listensOnLoopback' },
  'a terminating Pod': {
    setup: [shop('web', 'WAIT_MS=500')],
    command: deletion,
    cause: { is: 'terminating', hasOthers: false },
  },
  'an exit on SIGTERM': {
    setup: [shop('web', 'WAIT_MS=500 GRACEFUL=false')],
    command: deletion,
    problem: 'reset',
    cause: { is: 'exitedOnSigterm' },
  },
  'a short grace period': {
    setup: [shop('web', 'WAIT_MS=2800', '', 'terminationGracePeriodSeconds: 2')],
    command: deletion,
    problem: 'reset',
    cause: { is: 'gracePeriodOver' },
  },
  'a liveness probe': {
    setup: [
      shop(
        'web',
        '',
        'livenessProbe: {tcpSocket: {port: 1}, initialDelaySeconds: 10, periodSeconds: 1}',
      ),
    ],
    cause: { is: 'containerDown', reason: 'liveness' },
  },
  'a memory limit': {
    setup: [shop('web', 'WAIT_MS=500', 'resources: {limits: {memory: 32Mi}}')],
    command: 'kubectl exec web -- env MEMORY_MB=99 PORT=1 /shop',
    cause: { is: 'containerDown', reason: 'memory' },
  },
  'a killed container': {
    setup: [shop('web', 'WAIT_MS=500')],
    command: 'ssh worker-2 sudo pkill -9 shop',
    cause: { is: 'containerDown', reason: 'exit', exitCode: 137, wasServing: true },
  },
  'a stuck program': { setup: [shop('web', 'HANG_AFTER_SECONDS=1')], cause: { is: 'noResponse' } },
  'an overloaded Pod': {
    setup: [shop('web', 'WORK_MS=500 MAX_QUEUE=2')],
    cause: { is: 'errorResponse', status: 503, text: expect.stringContaining('overloaded') },
  },
  "an upstream's error": {
    setup: [frontend, shop('cart', 'TOKEN=a')],
    cause: { is: 'errorResponse', status: 401 },
    path: 'Service Pod Service Pod',
  },
  'a slow upstream': {
    setup: [frontend, shop('cart', 'WAIT_MS=2000')],
    cause: { is: 'noResponse' },
    path: 'Service Pod Service Pod',
  },
  "an upstream's wrong port": {
    setup: [shop('web', 'UPSTREAMS=http://cart:81'), shop('cart')],
    diagnosis: 'servicePortUnknown',
    path: 'Service Pod Service',
  },
  'an unknown name': {
    setup: [frontend],
    cause: { is: 'nameUnresolved', host: 'cart' },
    diagnosis: 'hostIsNoService',
    path: 'Service Pod address',
  },
  'a NetworkPolicy': { setup: [shop('web'), policy('Ingress')], diagnosis: 'policyBlocksRequest' },
  'blocked DNS queries': {
    setup: [frontend, shop('cart'), policy('Egress')],
    cause: { is: 'nameUnresolved' },
    diagnosis: 'policyBlocksDns',
    path: 'Service Pod address',
  },
  'an Ingress without a controller': {
    setup: [shop('web'), ingress()],
    cause: { is: 'noAddress' },
    diagnosis: 'noIngressController',
    path: 'Ingress',
  },
  'an Ingress without a rule': {
    setup: [
      `kubectl apply -f ${github}/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml`,
      'kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller; sleep 3',
      shop('web'),
      ingress('web:80', '/api'),
    ],
    diagnosis: 'noRuleForPath',
    path: 'Ingress',
  },
  "an Ingress's wrong port": {
    setup: [shop('web'), ingress('web:81')],
    diagnosis: 'backendPortUnknown',
    path: 'Ingress Service',
  },
  'a wrong port behind an Ingress': {
    setup: [shop('web', 'PORT=9090'), ingress()],
    diagnosis: 'targetPortClosed',
    path: 'Ingress Service Pod',
  },
  'a terminating Pod behind an Ingress': {
    setup: [shop('web', 'WAIT_MS=500'), ingress()],
    command: deletion,
    cause: { is: 'terminating', isProxied: true },
    path: 'Ingress Service Pod',
  },
  'a cluster without DNS': {
    setup: [shop('web'), 'kubectl -n kube-system scale deployment coredns --replicas=0'],
    cause: { is: 'nameUnresolved' },
    diagnosis: 'dnsWithoutPods',
    path: 'Service',
  },
  'a node without kube-proxy': {
    setup: [
      shop('web'),
      'kubectl -n kube-system scale deployment coredns --replicas=2; sleep 15',
      `kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}'`,
    ],
    command: deletion,
    cause: { is: 'rulesOutdated', node: 'control-plane' },
  },
  'a node that is off': {
    setup: [shop('web'), 'kubectl -n kube-system rollout undo daemonset kube-proxy'],
    fault: 'power-off worker-2',
    cause: { is: 'nodeStillReady', node: 'worker-2' },
    diagnosis: 'machinePoweredOff',
  },
};

beforeAll(
  () =>
    void run(`kubectl apply -f ${github}/kubernetes-sigs/kube-network-policies/main/install.yaml`),
);

function send(to: VisitorTarget, rate: number): void {
  player.plan({ at: world.now + 1, input: { type: 'visitors', to, rate } });
}

/** Plays until a request has just failed. */
function nextFailure(problem: Case['problem']): VisitorRequest {
  for (const start = world.now; world.now < start + 20_000; player.advance(1)) {
    const last = world.observer.traffic.failures.at(-1);
    if (last && last.endedAt > start && last.problem === (problem ?? last.problem)) return last;
  }
  throw new Error('no request failed');
}

test.each(Object.entries(cases))('explains %s', async (_, expected) => {
  const { setup, command, fault, problem, cause, diagnosis, path = 'Service Pod' } = expected;
  run('kubectl delete pods,ingresses,networkpolicies --all --now; kubectl delete services -l app');
  for (const line of [...setup, 'sleep 8']) run(line);
  const kind = path.startsWith('Ingress') ? 'Ingress' : 'Service';
  const to: VisitorTarget = { kind, namespace: 'default', name: 'web', paths: ['/'] };
  send(to, command ? 100 : 10);
  player.advance(500);
  if (command) run(`(sleep 1; ${command}) &>/dev/null &`);
  if (fault) player.fault(fault);
  const found = await explainRequest(world, nextFailure(problem));
  send(to, 0);
  expect({
    cause: found.cause,
    diagnosis: found.diagnosis?.cause.is,
    path: found.stops.map((stop) => stop.kind).join(' '),
  }).toMatchObject({ cause, diagnosis, path });
});
