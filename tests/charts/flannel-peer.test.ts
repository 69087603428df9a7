import { expect } from 'vitest';
import type { Node } from '../../src/api/types.gen.ts';
import { network } from '../../src/host/net/testing.ts';
import { peerChart } from '../../src/k8s/flannel/peer-chart.ts';
import { Peers } from '../../src/k8s/flannel/peers.ts';
import { VxlanBackend } from '../../src/k8s/flannel/vxlan.ts';
import { testScenarios } from './scenarios.ts';

function node(podCIDR?: string): Node {
  const lease = {
    'kube-subnet-manager': 'true',
    'backend-type': 'vxlan',
    'backend-data': '{"VtepMAC":"3e:00:00:00:00:02"}',
    'public-ip': '192.168.56.12',
  };
  const annotations = Object.fromEntries(
    Object.entries(lease).map(([key, value]) => [`flannel.alpha.coreos.com/${key}`, value]),
  );
  return { metadata: { name: 'm2', annotations }, spec: { podCIDR } } as unknown as Node;
}

testScenarios(peerChart, {
  "the route to another node follows that node's lease"() {
    const stack = network(1).stacks[0]!;
    const backend = new VxlanBackend(stack, false);
    backend.configure('10.244.1.0/24');
    const peers = new Peers(stack.site, 'flanneld m1', backend);
    const routes = () =>
      stack.host.routes
        .filter(({ device }) => device === 'flannel.1')
        .map(({ destination }) => destination);
    peers.update(node());
    expect(routes()).toEqual([]);
    peers.update(node('10.244.2.0/24'));
    expect(routes()).toEqual(['10.244.2.0/24']);
    peers.update(node('10.244.7.0/24'));
    expect(routes()).toEqual(['10.244.7.0/24']);
    peers.delete(node());
    expect(routes()).toEqual([]);
  },
});
