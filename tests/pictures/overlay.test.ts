import { beforeAll, expect, test } from 'vitest';
import type { Pod } from '../../src/api/types.gen.ts';
import { NetworkHarness } from './network-harness.ts';

let world: NetworkHarness;
beforeAll(() => {
  world = new NetworkHarness();
}, 120_000);

const print = (target = 'Pod/client', hidesCauses = false): Promise<string> =>
  world.print(target, { form: 'overlay', hidesCauses });
const ipOf = (pod: string): string =>
  world.engine.observer.cluster.find<Pod>('Pod', pod, 'shop')?.status?.podIP ?? '';

function ping(pod = 'far'): Promise<string> {
  world.inClient(`ping -c 1 -W 1 ${ipOf(pod)}`);
  return print();
}

test('shows two Pods before any packet', async () => {
  expect(await print()).toMatchInlineSnapshot(`
    "node worker-1, 192.168.56.11
      Pod client, 10.244.1.2
    node worker-2, 192.168.56.12
      Pod far, 10.244.2.3
    node worker-1 → node worker-2: node network"
  `);
});

test('follows a ping to another node, from either end', async () => {
  const picture = await ping();
  expect(picture).toMatchInlineSnapshot(`
    "node worker-1, 192.168.56.11
      Pod client, 10.244.1.2
      bridge cni0
      flannel.1, wraps
    outer packet VXLAN · UDP 8472, 192.168.56.11 → 192.168.56.12
      inner packet ping, 10.244.1.2 → 10.244.2.3
    node network
    node worker-2, 192.168.56.12
      Pod far, 10.244.2.3
      bridge cni0
      flannel.1, unwraps
    ✓ reply received
    Pod client → bridge cni0: ttl 64
    bridge cni0 → flannel.1: router: ttl 63
    flannel.1 → flannel.1
    outer packet VXLAN · UDP 8472 → node network
    flannel.1 → bridge cni0: router: ttl 62
    bridge cni0 → Pod far: ttl 62
    1. client sent a packet to 10.244.2.3.
    2. flannel.1 put it inside a packet for 192.168.56.12.
    3. It crossed the network from worker-1 to worker-2.
    4. flannel.1 took the inner packet out.
    5. It reached far."
  `);
  expect(await print('machine/worker-2')).toBe(picture);
});

test('wraps nothing within one node', async () => {
  expect(await ping('near')).toMatchInlineSnapshot(`
    "node worker-1, 192.168.56.11
      Pod client, 10.244.1.2
      bridge cni0
      Pod near, 10.244.1.3
    packet ping, 10.244.1.2 → 10.244.1.3, not wrapped
    ✓ reply received
    Pod client → bridge cni0: ttl 64
    bridge cni0 → Pod near: ttl 64
    1. client sent a packet to 10.244.1.3.
    2. It reached near."
  `);
});

test('shows the node as a router if a Service leads to the same node', async () => {
  world.run('kubectl label pod near place=here', 'kubectl expose pod near --port=80', 'sleep 2');
  world.inClient('wget -qO- near');
  expect(await print()).toMatch(/DNAT[^]*cni0 → Pod near: router: ttl 63/);
});

test("follows traceroute's last packet", async () => {
  world.inClient(`traceroute ${ipOf('far')}`);
  expect(await print()).toMatch(/router: ttl 1\n[^]*It reached far/);
});

test('follows a connection through a node port', async () => {
  world.run('curl control-plane:30080');
  expect(await print('machine/control-plane')).toMatch(/from laptop[^]*TCP 80.*SNAT.*DNAT/);
});

test.each([
  ['worker-2', 'INPUT', '✕ dropped at worker-2: firewall, UDP 8472'],
  ['worker-1', 'OUTPUT', '✕ dropped at worker-1: firewall, UDP 8472'],
  ['worker-1', 'INPUT', '✕ reply dropped at worker-1: firewall, INPUT'],
])('shows a firewall on %s in %s', async (node, chain, result) => {
  const rule = `${chain} -p udp --dport 8472 -j DROP`;
  world.run(`ssh ${node} sudo iptables -I ${rule}`);
  expect(await ping()).toContain(result);
  world.run(`ssh ${node} sudo iptables -D ${rule}`);
});

test('shows a cut cable, unless the learner is to find it', async () => {
  world.give({ type: 'fault', fault: { do: 'cut-cable', machine: 'worker-2' } });
  expect(await ping()).toMatch(/worker-2: cable cut[^]*flannel.1 does not reach/);
  expect(await print('Pod/client', true)).not.toContain('cable');
  world.give({ type: 'fault', fault: { do: 'mend-cable', machine: 'worker-2' } });
});

test('names the NetworkPolicy that drops a packet', async () => {
  world.run(
    'kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kube-network-policies/main/install.yaml',
  );
  world.apply(
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}',
  );
  world.advance(30_000);
  world.inClient(`wget -T 1 ${ipOf('far')}`);
  expect(await print()).toMatch(/dropped at worker-\d: NetworkPolicy deny/);
  world.run('kubectl delete networkpolicy deny', 'sleep 2');
});

test('shows a missing device, a missing route, and a route without a tunnel', async () => {
  const subnet = ipOf('far').replace(/\d+$/, '0/24');
  world.run(
    'kubectl -n kube-flannel delete daemonset --all',
    'sleep 5',
    'ssh worker-2 sudo ip link delete flannel.1',
  );
  expect(await ping()).toContain('worker-2: no VXLAN device');
  world.run(`ssh worker-1 sudo ip route del ${subnet}`);
  expect(await ping()).toContain('worker-1: no route');
  world.run(`ssh worker-1 sudo ip route add ${subnet} via 192.168.56.12`);
  expect(await ping()).toMatch(/not wrapped[^]*eth0 → eth0[^]*It reached far/);
});

test('shows a node that is off', async () => {
  world.give({ type: 'fault', fault: { do: 'power-off', machine: 'worker-2' } });
  expect(await ping()).toContain('worker-2: powered off');
});
