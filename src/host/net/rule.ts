import { ruleText } from './iptables-save.ts';
import type { Packet, Protocol } from './packet.ts';
import { beforeChange } from '../processes/command-tracer.ts';

export type TableName = 'filter' | 'nat' | 'mangle' | 'raw';

/** An iptables rule as data. A packet must satisfy all the matches that are set. */
export interface IptablesRule {
  readonly comment?: string;
  readonly protocol?: Protocol;
  /**
   * A CIDR block such as `10.244.0.0/16`. `notSource` and `notDestination` are negated with `!`.
   */
  readonly source?: string;
  readonly notSource?: string;
  readonly destination?: string;
  readonly notDestination?: string;
  readonly destinationPort?: number;
  readonly inDevice?: string;
  readonly outDevice?: string;
  /** `-m addrtype --dst-type LOCAL`: one of the machine's own addresses. `false` negates it. */
  readonly isToLocal?: boolean;
  readonly isFromLocal?: boolean;
  /** `-m mark --mark value/mask`, negated by `isNot`. */
  readonly mark?: { readonly value: number; readonly mask: number; readonly isNot?: boolean };
  readonly states?: readonly ConnectionState[];
  /** `-m statistic --mode random --probability`. */
  readonly probability?: number;
  /** `-m recent --name … --rcheck --seconds … --reap` or `--set`, by source address. */
  readonly recent?: {
    readonly name: string;
    readonly op: 'rcheck' | 'set';
    readonly seconds?: number;
  };
  /** The matches of a rule that the `iptables` command added. It has no other matches. */
  readonly compiled?: { readonly text: string; readonly test: RuleTest };
  readonly target: RuleTarget;
}

/** The devices on which a packet arrives and leaves, as far as the hook knows them. */
export interface Devices {
  readonly in: string | undefined;
  readonly out: string | undefined;
}

export type RuleTest = (packet: Packet, devices: Devices, state: ConnectionState) => boolean;

export type ConnectionState = 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID';

export type RuleTarget =
  | { readonly type: 'ACCEPT' | 'DROP' | 'RETURN' | 'none' }
  | { readonly type: 'REJECT'; readonly with?: string }
  | { readonly type: 'MASQUERADE'; readonly isRandomFully?: boolean }
  | { readonly type: 'DNAT' | 'SNAT'; readonly to: string }
  | { readonly type: 'REDIRECT'; readonly port: number | undefined }
  /** Clears the bits of `mask`, and then flips `bits`. */
  | { readonly type: 'MARK'; readonly bits: number; readonly mask: number }
  | { readonly type: 'jump'; readonly chain: string };

export const jump = (chain: string): RuleTarget => ({ type: 'jump', chain });

/** A chain of rules. Only built-in chains have a policy. */
export interface Chain {
  readonly policy?: 'ACCEPT' | 'DROP';
  readonly rules: readonly IptablesRule[];
}

export const builtInChains: Readonly<Record<TableName, readonly string[]>> = {
  raw: ['PREROUTING', 'OUTPUT'],
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
};

/** A network namespace's iptables tables. The owner of a chain replaces it as a whole. */
export class Iptables {
  private readonly tables = new Map<TableName, Map<string, Chain>>();
  private readonly changed: () => void;

  constructor(changed: () => void) {
    this.changed = changed;
    this.clear();
  }

  /** Resets to the empty built-in chains, with the policy ACCEPT. */
  clear(): void {
    for (const table of ['raw', 'mangle', 'filter', 'nat'] as const) {
      const chains = builtInChains[table].map((name): [string, Chain] => [
        name,
        { policy: 'ACCEPT', rules: [] },
      ]);
      this.tables.set(table, new Map(chains));
    }
    this.changed();
  }

  snapshot(): string {
    return JSON.stringify(
      [...this.tables.values()].map((chains) =>
        [...chains].map(([name, { policy, rules }]) => [
          name,
          policy,
          rules.map((rule) => ruleText(rule)),
        ]),
      ),
    );
  }

  table(name: TableName): ReadonlyMap<string, Chain> {
    return this.tables.get(name) as Map<string, Chain>;
  }

  chain(table: TableName, name: string): Chain | undefined {
    return this.tables.get(table)?.get(name);
  }

  /** Creates a chain or replaces its rules, like `iptables-restore --noflush`. */
  setChain(table: TableName, name: string, rules: readonly IptablesRule[]): void {
    beforeChange(this);
    const chains = this.tables.get(table) as Map<string, Chain>;
    chains.set(name, { ...chains.get(name), rules });
    this.changed();
  }

  /** Replaces all chains of a table at once. */
  setTable(name: TableName, chains: ReadonlyMap<string, Chain>): void {
    beforeChange(this);
    this.tables.set(name, new Map(chains));
    this.changed();
  }

  removeChain(table: TableName, name: string): void {
    beforeChange(this);
    this.tables.get(table)?.delete(name);
    this.changed();
  }

  setPolicy(table: TableName, name: string, policy: 'ACCEPT' | 'DROP'): void {
    beforeChange(this);
    this.tables.get(table)?.set(name, { policy, rules: this.chain(table, name)?.rules ?? [] });
    this.changed();
  }

  /** Puts a rule first in a chain (`-I`) or last (`-A`), unless the chain has it (`-C`). */
  ensureRule(table: TableName, name: string, rule: IptablesRule, where: 'first' | 'last'): void {
    const rules = this.chain(table, name)?.rules ?? [];
    const key = keyOf(rule);
    const isSame = (other: IptablesRule) =>
      other.compiled === undefined ? keyOf(other) === key : ruleText(other) === ruleText(rule);
    if (rules.some(isSame)) return;
    this.setChain(table, name, where === 'first' ? [rule, ...rules] : [...rules, rule]);
  }

  removeRules(table: TableName, name: string, isGone: (rule: IptablesRule) => boolean): void {
    const rules = this.chain(table, name)?.rules ?? [];
    this.setChain(
      table,
      name,
      rules.filter((rule) => !isGone(rule)),
    );
  }
}

const keyOf = (rule: IptablesRule): string => JSON.stringify(rule);
