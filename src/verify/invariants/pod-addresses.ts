import type { Node, Pod } from '../../api/types.gen.ts';
import { isInCidr } from '../../host/net/index.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { type LivenessInvariant, type SafetyInvariant, nameOf } from './invariant.ts';
import type { InvariantView } from './view.ts';

/**
 * Whether an address is in its node's current Pod range. Pods that outlive the recreation of their
 * Node do not count: their old range may now be another node's, as in real clusters.
 */
function isInNodeRange(view: InvariantView, node: string, ip: string): boolean {
  const range = view.find<Node>('Node', node)?.spec.podCIDR;
  return range !== undefined && isInCidr(ip, range);
}

/** No two live sandboxes have the same address. */
export const sandboxAddresses: SafetyInvariant = {
  holds: 'always',
  name: 'sandbox IP addresses are unique',
  check(view, change) {
    if (change.type !== 'sandbox') return [];
    const owners = new Map<string, string>();
    const wrong: string[] = [];
    for (const { ip, who } of addresses(view)) {
      const other = owners.get(ip);
      if (other !== undefined) wrong.push(`${other} and ${who} both have ${ip}`);
      owners.set(ip, who);
    }
    return wrong;
  },
};

function* addresses(view: InvariantView): Iterable<{ ip: string; who: string }> {
  for (const machine of view.machines.values()) {
    if (!machine.isOn) continue;
    for (const { ip, config } of runtimeOf(machine)?.sandboxes.values() ?? []) {
      if (ip === undefined || !isInNodeRange(view, machine.name, ip)) continue;
      yield { ip, who: `${config.namespace}/${config.name} on ${machine.name}` };
    }
  }
}

/** No two Nodes have the same Pod range. */
export const nodeRanges: SafetyInvariant = {
  holds: 'always',
  name: 'Pod CIDRs of Nodes are unique',
  check(view, change) {
    if (change.type !== 'write' || change.object.kind !== 'Node') return [];
    const { podCIDR } = (change.object as Node).spec;
    if (podCIDR === undefined) return [];
    return [...view.of<Node>('Node').values()]
      .filter(
        ({ metadata, spec }) =>
          spec.podCIDR === podCIDR && metadata.name !== change.object.metadata.name,
      )
      .map(
        ({ metadata }) =>
          `${metadata.name} and ${change.object.metadata.name} both have ${podCIDR}`,
      );
  },
};

/** `podIPs` contains exactly `podIP`, since the cluster has one IP family. */
export const onePodIp: SafetyInvariant = {
  holds: 'always',
  name: 'podIPs matches podIP',
  check(_view, change) {
    if (change.type !== 'write' || change.object.kind !== 'Pod') return [];
    const { podIP, podIPs = [] } = (change.object as Pod).status ?? {};
    const listed = podIPs.map(({ ip }) => ip).join(', ');
    return listed === (podIP ?? '')
      ? []
      : [`${nameOf(change.object)} has the address ${podIP ?? ''}, but also lists ${listed}`];
  },
};

/** No two Pods have the same address in the API, except briefly while a status is outdated. */
export const podAddresses: LivenessInvariant = {
  holds: 'settles',
  name: 'Pod IP addresses are unique',
  withinMs: 30_000,
  check(view) {
    const owners = new Map<string, string>();
    const wrong: string[] = [];
    for (const pod of view.of<Pod>('Pod').values()) {
      const ip = pod.status?.podIP;
      const isOver = /Succeeded|Failed/.test(pod.status?.phase ?? '');
      if (ip === undefined || isOver || pod.spec?.hostNetwork === true) continue;
      if (!isInNodeRange(view, pod.spec.nodeName ?? '', ip)) continue;
      const other = owners.get(ip);
      if (other !== undefined) wrong.push(`${other} and ${nameOf(pod)} both have ${ip}`);
      owners.set(ip, nameOf(pod));
    }
    return wrong;
  },
};
