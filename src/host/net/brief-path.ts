/**
 * The path of a brief connection's segments. After the handshake they go straight to the peer, so
 * routes and rules are evaluated here, without tracing hops.
 */
import { isAttached } from './bridge.ts';
import { type Netfilter, translate } from './netfilter.ts';
import { Flight, untracedFlight } from './nic.ts';
import { type Packet, endsOf } from './packet.ts';
import type { PacketPath, PacketPathStack } from './path.ts';
import type { RoutedNamespace } from './routed-namespace.ts';
import type { BriefPath } from './tcp.ts';

type Stack = PacketPathStack & { readonly path: PacketPath };

function applyNat(filter: Netfilter | undefined, packet: Packet): void {
  const found = filter?.conntrack.find(packet);
  if (found !== undefined) translate(packet, found.flow, found.isReply);
}

/** Computes the path of a segment, and translates its addresses as its first packet's were. */
export function briefPath(stack: Stack, namespace: RoutedNamespace, packet: Packet): BriefPath {
  const { host, version } = stack;
  if (!namespace.isHost) applyNat(namespace.filter, packet);
  const isLocal = namespace.isLocal(packet.dst);
  const isOut =
    isLocal ||
    namespace.isHost ||
    (namespace.route(packet.dst) !== undefined && isAttached(host, namespace));
  if (!isLocal) applyNat(stack.filter, packet);
  const way = (to: BriefPath['to'], isEncapsulated = false): BriefPath => ({
    version,
    to,
    flight: packet.call
      ? untracedFlight(isEncapsulated)
      : new Flight('tcp', endsOf(packet), isEncapsulated, packet.sender, true),
  });
  if (!isOut) return way(undefined);
  if (isLocal || host.isLocal(packet.dst) || stack.podAt(packet.dst) !== undefined)
    return way(stack.self);
  if (!namespace.isHost && !stack.forwards) return way(undefined);
  const route = host.route(packet.dst);
  if (route === undefined) return way(undefined);
  const nextHop = route.via ?? packet.dst;
  if (host.devices.get(route.device)?.kind !== 'vxlan')
    return way(stack.machineAt(nextHop) ?? stack.floating?.lastOwner(nextHop));
  return way(stack.path.vtep(route.device, nextHop), true);
}

/**
 * Whether the rules of a namespace and of its machine let a segment leave or arrive.
 *
 * @param outgoing a packet that the connection sends, also for the hook INPUT.
 */
// oxlint-disable-next-line max-params -- the stack, and what to check
export function admitsBrief(
  stack: Stack,
  namespace: RoutedNamespace,
  outgoing: Packet,
  hook: 'INPUT' | 'OUTPUT',
): boolean {
  const passing = ({ src, sport, dst, dport }: Packet): Packet =>
    hook === 'OUTPUT'
      ? { ...outgoing, src, sport, dst, dport }
      : { ...outgoing, src: dst, sport: dport, dst: src, dport: sport };
  const translated = { ...outgoing };
  const { to, flight } = briefPath(stack, namespace, translated);
  if (flight.isEncapsulated && to !== undefined && !stack.path.admitsTunnel(hook, to)) return false;
  if (namespace.filter?.admits(hook, passing(outgoing)) === false) return false;
  if (namespace.isHost || !stack.filter.isStrict) return true;
  // If the peer is in the Pod or is the machine itself, its own hooks see the segment.
  if (namespace.isLocal(translated.dst) || stack.host.isLocal(translated.dst)) return true;
  return stack.filter.admits('FORWARD', passing(outgoing));
}
