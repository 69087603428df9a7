/**
 * Remembers what iptables' chains decided for a packet. Probes send the same packet, apart from its
 * source port, through the same rules every few seconds.
 */
import type { Protocol } from './packet.ts';
import type { ConnectionState, Devices, IptablesRule, TableName } from './rule.ts';

export interface MatchedRule {
  readonly chain: string;
  readonly rule: IptablesRule;
}

/** The rule that decided about a packet, if any, and the chains that led to it. */
export interface Decision {
  readonly rule: IptablesRule | undefined;
  readonly chains: readonly string[];
  /** The jumps that led to the rule or changed the packet's mark, and then the rule itself. */
  readonly matched: readonly MatchedRule[];
}

/** One packet's way through the chains of a hook: all that rules can read, and the result. */
export interface Walk extends Decision {
  readonly table: TableName;
  readonly hook: string;
  readonly src: string;
  readonly protocol: Protocol;
  readonly dport: number;
  readonly mark: number;
  readonly devices: Devices;
  readonly state: ConnectionState;
  rule: IptablesRule | undefined;
  readonly chains: string[];
  readonly matched: MatchedRule[];
  finalMark: number;
  /** Whether a rule on the way matches on the destination port. */
  readsPort: boolean;
  /** False if a rule on the way is random, has a memory, or was added by hand. */
  isRepeatable: boolean;
}

const maxDestinations = 256;
const maxWalksPerDestination = 32;

export class DecisionCache {
  private readonly byDestination = new Map<string, Walk[]>();
  private version = 0;

  /**
   * Returns an earlier walk with the same inputs.
   * @param version the version of the namespace's addresses, which rules can read too.
   */
  find(dst: string, walk: Walk, version: number): Walk | undefined {
    if (version !== this.version) this.clear();
    this.version = version;
    for (const known of this.byDestination.get(dst) ?? []) if (isSame(known, walk)) return known;
    return undefined;
  }

  add(dst: string, walk: Walk): void {
    if (this.byDestination.size >= maxDestinations) this.clear();
    const walks = this.byDestination.get(dst);
    if (walks === undefined) this.byDestination.set(dst, [walk]);
    else if (walks.push(walk) > maxWalksPerDestination) walks.shift();
  }

  clear(): void {
    if (this.byDestination.size > 0) this.byDestination.clear();
  }
}

const isSame = (known: Walk, walk: Walk): boolean =>
  known.hook === walk.hook &&
  known.table === walk.table &&
  (!known.readsPort || known.dport === walk.dport) &&
  known.state === walk.state &&
  known.src === walk.src &&
  known.protocol === walk.protocol &&
  known.mark === walk.mark &&
  known.devices.in === walk.devices.in &&
  known.devices.out === walk.devices.out;
