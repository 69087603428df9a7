import { beforeAll, expect, test } from 'vitest';
import type { Pod } from '../../src/api/types.gen.ts';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { justAfter } from '../../src/views/pictures/change-log.ts';
import { drawForm } from '../../src/views/pictures/draw-form.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';
import { NetworkHarness } from './network-harness.ts';

let world: NetworkHarness;
beforeAll(() => {
  world = new NetworkHarness();
  world.run('kubectl expose pod far --name=one --port=80 --cluster-ip=10.96.0.50', 'sleep 2');
}, 120_000);

const podOf = (name: string) => world.engine.observer.cluster.find<Pod>('Pod', name, 'shop') as Pod;
const ping = (pod: string) => world.inClient(`ping -c 1 -W 1 ${podOf(pod).status?.podIP}`);

/** Returns the picture as text, with single spaces between its words. */
async function print(fields: string, hidesCauses = false): Promise<string> {
  const { observer } = world.engine;
  const picture = await drawForm('overlay', {
    world: world.engine,
    observer,
    objects: [podOf('client'), podOf('far')],
    machines: ['laptop'].filter(() => fields.includes('masquerade')),
    fields: new Set(fields.split(' ')),
    path: 'devices',
    changes: observer.changeLog.since(justAfter(0), undefined),
    outlines: [],
    hidesCauses,
  });
  return printPicture(picture, en).replaceAll(/,? +/g, ' ');
}

test.each([
  ['arp', 'near', /ip neigh 10.244.1.3 dev eth0 lladdr 0a:58:0a:f4:01:03 REACHABLE/],
  ['pod-route', 'far', /ip route 10.244.0.0\/16 via 10.244.1.1 dev eth0/],
  ['route', 'far', /10.244.2.0\/24 via 10.244.2.0 dev flannel.1 onlink[^]*dev cni0/],
  ['neighbour fdb', 'far', /lladdr (\S+) PERMANENT[^]*\1 dev flannel.1 dst 192.168.56.12/],
  ['outer', 'far', /192.168.56.11 > 192.168.56.12.8472.*10.244.1.2 > 10.244.2.3/],
  ['direction reply', 'near', /request P reply Out[^]*request Out reply P/],
  ['direction reply', 'far', /request In reply Out[^]*request Out reply In/],
  ['index', 'far', /eth0@if(\d+)[^]*\1: veth\w+@if2/],
])('draws %s for a ping to %s', async (fields, pod, expected) => {
  ping(pod);
  expect(await print(fields)).toMatch(expected);
});

test('draws no route for a packet that stays on the bridge', async () => {
  ping('near');
  expect(await print('route')).not.toContain('ip route');
});

test('draws the rules, the flow and the reply of a ClusterIP', async () => {
  world.inClient('wget -qO- 10.96.0.50');
  const picture = await print('rules packet conntrack reply');
  expect(picture).toMatch(/-A KUBE-SERVICES -d 10.96.0.50.*-A KUBE-SVC.*-A KUBE-SEP.*-j DNAT/);
  expect(picture).toMatch(/after conntrack 10.96.0.50:80 > 10.244.1.2/);
  expect(picture).toMatch(/request src=10.244.1.2 dst=10.96.0.50 .* reply src=10.244./);
});

test('draws the rules of a Service’s chain that did not match only with `chain`', async () => {
  world.inClient('wget -qO- 10.96.0.50');
  const mark =
    /-A KUBE-SERVICES.*-A KUBE-SVC\S+ ! -s 10.244.0.0.*KUBE-MARK-MASQ.*-j KUBE-SEP.*DNAT/;
  expect(await print('rules chain')).toMatch(mark);
  expect(await print('rules')).not.toMatch(mark);
});

test('draws the mark and the masquerade of a node port', async () => {
  world.run('curl control-plane:30080');
  expect(await print('rules masquerade packet')).toMatch(
    /-j KUBE-MARK-MASQ[^]*-j MASQUERADE[^]*after MASQUERADE 10.244.0.0:/,
  );
});

test.each([
  ['iptables -I FORWARD -p icmp -j DROP', 'iptables -D FORWARD 1', '-A FORWARD -p icmp -j DROP'],
  ['iptables -I INPUT -p udp -j DROP', 'iptables -D INPUT 1', '-A INPUT -p udp -j DROP'],
  [
    'ip route del 10.244.1.0/24',
    'ip route add 10.244.1.0/24 via 10.244.1.0 dev flannel.1 onlink',
    'reply dropped worker-2 ip route no route for 10.244.1.2 used instead default via',
  ],
])('hides the drop after `%s`, and shows it after the fix', async (fault, fix, cause) => {
  world.run(`ssh worker-2 sudo ${fault}`);
  ping('far');
  const hidden = await print('packet route reply', true);
  expect(hidden).toContain('no reply');
  expect(hidden).not.toMatch(/dropped|ip route|iptables/);
  world.run(`ssh worker-2 sudo ${fix}`);
  ping('far');
  expect(await print('packet')).not.toContain('dropped');
  expect(await print('drop')).toContain(cause);
});
