/** Names the reason for a dropped packet in a few words. */
import { vxlanPort } from '../../../../host/net/path.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import { say } from '../../../../lib/picture/words/overlay.ts';
import type { PacketDrop } from '../../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';
import { type DroppedPacket, explainDrop } from '../../../diagrams/request-path/drops.ts';
import { shorten } from '../../object-items.ts';

const reasons: readonly (readonly [RegExp, Phrase])[] = [
  [/^link down/, say('cableCut')],
  [/^powered off/, say('poweredOff')],
  [/^lost/, say('lost')],
  [/^blocked/, say('partition')],
  [/^(nobody is|ICMP network)/, say('noRoute')],
  [/^no VXLAN/, say('noDevice')],
  [/^no neighbour/, say('noNeighbour')],
  [/^ICMP time/, 'ttl 0'],
];

function plainReason({ reason }: PacketDrop): Phrase {
  if (reason.startsWith('filter ')) return say('firewall', reason.slice('filter '.length));
  return reasons.find(([pattern]) => pattern.test(reason))?.[1] ?? reason;
}

/** A reply's hops are not kept, so its rule is unknown. NetworkPolicies are enforced in FORWARD. */
export const replyDropReason = (drop: PacketDrop, cluster: ClusterState): Phrase =>
  drop.reason === 'filter FORWARD' && cluster.of('NetworkPolicy').size > 0
    ? say('firewallOrPolicy')
    : plainReason(drop);

export function dropReason(packet: DroppedPacket): Phrase {
  const { drop, last, called } = packet;
  if (last.where.startsWith('filter ')) {
    if (last.detail?.comment?.endsWith(' endpoints')) return say('noEndpoints');
    const policy = explainDrop(packet).chain.findLast(({ kind }) => kind === 'NetworkPolicy');
    return policy
      ? `NetworkPolicy ${shorten(policy.name, 18)}`
      : say('firewall', last.detail?.chain ?? last.where);
  }
  // A rule that stops the outer packet leaves no hop of the inner one.
  if (drop.reason.startsWith('filter ')) return say('firewall', `UDP ${vxlanPort}`);
  return called && drop.reason.startsWith('nobody is') ? say('noRule') : plainReason(drop);
}
