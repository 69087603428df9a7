import type { Site } from '../../kernel/index.ts';
import { isInCidr } from './address.ts';
import { Conntrack, type Flow, tupleOf } from './conntrack.ts';
import { type Decision, DecisionCache, type Walk } from './decision-cache.ts';
import type { Packet } from './packet.ts';
import {
  type ConnectionState,
  type Devices,
  type IptablesRule,
  type TableName,
  Iptables,
} from './rule.ts';
import type { ServiceConnection } from './service-connections.ts';
import type { Tuple } from './tuple-map.ts';
import { reportChange } from '../processes/command-tracer.ts';

/** The state of a packet as it passes one namespace's netfilter hooks. */
export interface HookState {
  readonly state: ConnectionState;
  readonly flow: Flow | undefined;
  readonly isReply: boolean;
  /** The packet's addresses before any NAT. */
  readonly original: Tuple;
  /** The chains and rules that chose the packet's destination. */
  readonly decision?: Decision | undefined;
  readonly inDevice: string | undefined;
  /** Set for the first packet to a Service. */
  readonly connection?: ServiceConnection;
}

/** REJECT gives the sender "connection refused", and PROHIBIT gives "no route to host". */
export type Verdict = 'ACCEPT' | 'DROP' | 'REJECT' | 'PROHIBIT';

/** An extra table beside iptables, like firewalld's. The first packet of a flow must pass both. */
export type Firewall = (
  hook: 'INPUT' | 'FORWARD',
  packet: Packet,
  way: { inDevice: string | undefined; outDevice: string | undefined; isTranslated: boolean },
) => Verdict;

/** The namespace's address lookups that rules need. */
export interface HostAddresses {
  /** Changes whenever the addresses do. */
  readonly version: number;
  isLocal(ip: string): boolean;
  /** The address that MASQUERADE gives to a packet for `ip`. */
  sourceFor(ip: string): string | undefined;
  /** The device that leads to `ip`. */
  deviceFor(ip: string): string | undefined;
  /** The address that REDIRECT gives to a packet that arrives on a device. */
  addressOf(device: string): string | undefined;
}

/** iptables and conntrack of one network namespace. */
export class Netfilter {
  readonly tables: Iptables;
  readonly conntrack: Conntrack;
  /**
   * Whether rules were added by hand. They may match established connections, whose packets
   * otherwise skip the filter.
   */
  isStrict = false;
  /** The rule and the chains of the filter table's latest verdict, for the trace. */
  lastDecision: Decision | undefined;
  private firewall: Firewall | undefined;
  private readonly site: Site;
  private readonly addresses: HostAddresses;
  private readonly decisions = new DecisionCache();
  private readonly recent = new Map<string, Map<string, number>>();

  constructor(site: Site, addresses: HostAddresses, changed: () => void) {
    this.site = site;
    this.addresses = addresses;
    this.tables = new Iptables(() => {
      this.decisions.clear();
      changed();
    });
    this.conntrack = new Conntrack(site);
  }

  /** Runs the first hook for a packet, which may translate its destination. */
  enter(hook: 'PREROUTING' | 'OUTPUT', packet: Packet, inDevice: string | undefined): HookState {
    const original = tupleOf(packet);
    if (packet.about !== undefined) {
      this.conntrack.translateError(packet, packet.about);
      return untracked('RELATED', original, inDevice);
    }
    const found = this.conntrack.find(packet);
    if (found !== undefined) {
      const { flow, isReply } = found;
      translate(packet, flow, isReply);
      this.conntrack.touch(flow, packet, isReply);
      const state = flow.isAnswered ? 'ESTABLISHED' : 'NEW';
      return { state, flow, isReply, original, inDevice };
    }
    // A reply to a flow that is no longer tracked.
    if (packet.kind === 'RST' || packet.kind === 'SYN-ACK' || packet.kind === 'ECHO-REPLY') {
      return untracked('INVALID', original, inDevice);
    }
    const decision = this.walk('nat', hook, packet, { in: inDevice, out: undefined }, 'NEW');
    const target = decision.rule?.target;
    if (target?.type === 'DNAT') {
      const apply = (): void => applyDnat(packet, target.to);
      // Visitors would push the user's own connections out of the statechart's diagram.
      if (!packet.call && decision.chains.at(-1)?.startsWith('KUBE-SEP-')) {
        const connection = this.conntrack
          .serviceConnections()
          .start(
            packet,
            decision.rule?.comment ?? '',
            (effect) => effect === 'translate' && apply(),
          );
        connection.send({ type: 'ruleMatched', hasEndpoint: true, detail: `DNAT ${target.to}` });
        return {
          state: 'NEW',
          flow: undefined,
          isReply: false,
          original,
          decision,
          inDevice,
          connection,
        };
      }
      apply();
    } else if (target?.type === 'REDIRECT') {
      packet.dst = this.addresses.addressOf(inDevice ?? 'lo') ?? packet.dst;
      packet.dport = target.port ?? packet.dport;
    }
    return untracked('NEW', original, inDevice, decision);
  }

  /** Returns the filter table's verdict, and then the firewall's. */
  filter(
    hook: 'INPUT' | 'FORWARD' | 'OUTPUT',
    packet: Packet,
    hookState: HookState,
    outDevice?: string,
  ): Verdict {
    const devices = { in: hookState.inDevice, out: outDevice };
    this.lastDecision = this.walk('filter', hook, packet, devices, hookState.state);
    const { rule } = this.lastDecision;
    const verdict = rule?.target.type ?? this.tables.chain('filter', hook)?.policy ?? 'ACCEPT';
    if (rule?.target.type === 'REJECT' && /host|admin/.test(rule.target.with ?? ''))
      return 'PROHIBIT';
    if (verdict === 'REJECT' && !packet.call && rule?.comment?.endsWith(' has no endpoints'))
      return this.refuseForService(packet, rule.comment);
    if (verdict === 'DROP' || verdict === 'REJECT') return verdict;
    if (this.firewall === undefined || hook === 'OUTPUT' || hookState.state !== 'NEW')
      return 'ACCEPT';
    const { inDevice, original } = hookState;
    if (inDevice === 'lo') return 'ACCEPT';
    const isTranslated = original.dst !== packet.dst || original.dport !== packet.dport;
    return this.firewall(hook, packet, { inDevice, outDevice, isTranslated });
  }

  /** Installs a firewall, or removes it. */
  setFirewall(firewall: Firewall | undefined): void {
    if (this.firewall !== firewall) reportChange();
    this.firewall = firewall;
    this.isStrict ||= firewall !== undefined;
  }

  /** Whether the filter accepts a packet. By default it belongs to an established connection. */
  admits(
    hook: 'INPUT' | 'FORWARD' | 'OUTPUT',
    packet: Packet,
    state: ConnectionState = 'ESTABLISHED',
  ): boolean {
    const hookState: HookState = {
      state,
      flow: undefined,
      isReply: false,
      original: tupleOf(packet),
      inDevice: hook === 'OUTPUT' ? undefined : this.addresses.deviceFor(packet.src),
    };
    const outDevice = hook === 'INPUT' ? undefined : this.addresses.deviceFor(packet.dst);
    return this.filter(hook, packet, hookState, outDevice) === 'ACCEPT';
  }

  /** Whether a chain would let a new flow pass. Changes nothing, so it skips stateful rules. */
  wouldAccept(chain: string, packet: Packet): boolean {
    const devices = {
      in: chain === 'OUTPUT' ? undefined : this.addresses.deviceFor(packet.src),
      out: chain === 'INPUT' ? undefined : this.addresses.deviceFor(packet.dst),
    };
    const walk = startWalk('filter', chain, packet, devices, 'NEW');
    this.runChain(chain, { ...packet }, walk, true);
    const verdict = walk.rule?.target.type ?? this.tables.chain('filter', chain)?.policy;
    return (verdict ?? 'ACCEPT') === 'ACCEPT';
  }

  /** Runs the last hook, which may translate the source, and records a new flow. Later packets skip it. */
  leave(packet: Packet, hookState: HookState, outDevice: string): Decision | undefined {
    if (hookState.state !== 'NEW' || hookState.flow !== undefined) return undefined;
    const devices = { in: undefined, out: outDevice };
    const decision = this.walk('nat', 'POSTROUTING', packet, devices, 'NEW');
    const { rule } = decision;
    if (rule?.target.type === 'MASQUERADE') {
      packet.src = this.addresses.sourceFor(packet.dst) ?? packet.src;
    } else if (rule?.target.type === 'SNAT') packet.src = rule.target.to;
    this.confirm(packet, hookState);
    return decision;
  }

  /** Records a new flow in conntrack. */
  confirm(packet: Packet, hookState: HookState): void {
    if (hookState.state !== 'NEW' || hookState.flow !== undefined) return;
    const flow = this.conntrack.add(packet, hookState.original, hookState.connection);
    this.conntrack.touch(flow, packet, false);
  }

  /** Resets all rules and flows, as at power-off. */
  clear(): void {
    this.tables.clear();
    this.conntrack.clear();
    this.recent.clear();
    this.isStrict = false;
    this.firewall = undefined;
  }

  /** Returns the verdict of a connection's statechart, for a Service without endpoints. */
  private refuseForService(packet: Packet, comment: string): Verdict {
    let verdict: Verdict = 'DROP';
    this.conntrack
      .serviceConnections()
      .start(packet, comment, (effect) => effect === 'reject' && (verdict = 'REJECT'))
      .send({ type: 'ruleMatched', hasEndpoint: false, detail: comment });
    return verdict;
  }

  private walk(
    table: TableName,
    hook: string,
    packet: Packet,
    devices: Devices,
    state: ConnectionState,
  ): Decision {
    const { decisions, addresses } = this;
    const walk = startWalk(table, hook, packet, devices, state);
    const known = decisions.find(packet.dst, walk, addresses.version);
    if (known !== undefined) {
      packet.mark = known.finalMark;
      return known;
    }
    this.runChain(hook, packet, walk);
    walk.finalMark = packet.mark;
    if (walk.isRepeatable) decisions.add(packet.dst, walk);
    return walk;
  }

  /** Runs a chain. Returns true if a rule reached a final decision. */
  private runChain(name: string, packet: Packet, walk: Walk, isDryRun = false): boolean {
    for (const rule of this.tables.chain(walk.table, name)?.rules ?? []) {
      if ((isDryRun && isStateful(rule)) || !this.matches(rule, packet, walk)) continue;
      const { target } = rule;
      if (target.type === 'RETURN') return false;
      if (target.type === 'MARK') {
        packet.mark = (packet.mark & ~target.mask) ^ target.bits;
      } else if (target.type === 'jump') {
        const depth = walk.chains.push(target.chain);
        const count = walk.matched.push({ chain: name, rule });
        const { mark } = packet;
        if (this.runChain(target.chain, packet, walk, isDryRun)) return true;
        walk.chains.length = depth - 1;
        if (packet.mark === mark) walk.matched.length = count - 1;
      } else if (target.type !== 'none') {
        walk.rule = rule;
        walk.matched.push({ chain: name, rule });
        return true;
      }
    }
    return false;
  }

  private matches(rule: IptablesRule, packet: Packet, walk: Walk): boolean {
    const { devices, state } = walk;
    if ((rule.compiled ?? rule.probability ?? rule.recent) !== undefined) walk.isRepeatable = false;
    if (rule.destinationPort !== undefined) walk.readsPort = true;
    if (rule.compiled !== undefined) return rule.compiled.test(packet, devices, state);
    if (rule.protocol !== undefined && rule.protocol !== packet.protocol) return false;
    if (rule.destinationPort !== undefined && rule.destinationPort !== packet.dport) return false;
    if (!matchesAddresses(rule, packet)) return false;
    if (rule.inDevice !== undefined && rule.inDevice !== devices.in) return false;
    if (rule.outDevice !== undefined && rule.outDevice !== devices.out) return false;
    if (rule.isToLocal !== undefined && rule.isToLocal !== this.addresses.isLocal(packet.dst))
      return false;
    if (rule.isFromLocal && !this.addresses.isLocal(packet.src)) return false;
    if (rule.states !== undefined && !rule.states.includes(state)) return false;
    if (rule.mark !== undefined) {
      const { value, mask, isNot = false } = rule.mark;
      if (((packet.mark & mask) === value) === isNot) return false;
    }
    if (
      rule.probability !== undefined &&
      this.site.randomFor('iptables match', rule.comment).fraction() >= rule.probability
    ) {
      return false;
    }
    return rule.recent === undefined || this.matchesRecent(rule.recent, packet.src);
  }

  /** Evaluates `-m recent`: records a source address, or checks when it was last recorded. */
  matchesRecent(recent: NonNullable<IptablesRule['recent']>, ip: string): boolean {
    const { name, op, seconds = 0 } = recent;
    let seen = this.recent.get(name);
    if (seen === undefined) {
      seen = new Map();
      this.recent.set(name, seen);
    }
    if (op === 'set') {
      seen.set(ip, this.site.now);
      return true;
    }
    const at = seen.get(ip);
    return at !== undefined && this.site.now - at <= seconds * 1000;
  }
}

const startWalk = (
  table: TableName,
  hook: string,
  { src, protocol, dport, mark }: Packet,
  devices: Devices,
  state: ConnectionState,
): Walk => ({
  table,
  hook,
  src,
  protocol,
  dport,
  mark,
  devices,
  state,
  rule: undefined,
  chains: [],
  matched: [],
  finalMark: mark,
  readsPort: false,
  isRepeatable: true,
});

/** Whether matching a rule draws a random number, or uses the list of recent addresses. */
const isStateful = ({ probability, recent, compiled }: IptablesRule): boolean =>
  (probability ?? recent) !== undefined || /-m (statistic|recent)\b/.test(compiled?.text ?? '');

/** Returns the state of a packet that belongs to no flow yet. */
const untracked = (
  state: ConnectionState,
  original: Tuple,
  inDevice: string | undefined,
  decision?: Decision,
): HookState => ({ state, flow: undefined, isReply: false, original, decision, inDevice });

function matchesAddresses(rule: IptablesRule, { src, dst }: Packet): boolean {
  if (rule.destination !== undefined && !isInCidr(dst, rule.destination)) return false;
  if (rule.source !== undefined && !isInCidr(src, rule.source)) return false;
  if (rule.notDestination !== undefined && isInCidr(dst, rule.notDestination)) return false;
  return rule.notSource === undefined || !isInCidr(src, rule.notSource);
}

/** Applies a flow's NAT to a later packet, or reverses it for a reply. */
export function translate(packet: Packet, flow: Flow, isReply: boolean): void {
  const { src, sport, dst, dport } = isReply ? flow.original : flow.reply;
  packet.src = dst;
  packet.sport = dport;
  packet.dst = src;
  packet.dport = sport;
}

function applyDnat(packet: Packet, to: string): void {
  const colon = to.indexOf(':');
  packet.dst = colon < 0 ? to : to.slice(0, colon);
  if (colon >= 0) packet.dport = Number(to.slice(colon + 1));
}
