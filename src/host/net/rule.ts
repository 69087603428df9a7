import type { Protocol } from './packet.ts';

export type TableName = 'filter' | 'nat' | 'mangle';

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
  /** `-m addrtype --dst-type LOCAL`: one of the machine's own addresses. */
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
  readonly target: RuleTarget;
}

export type ConnectionState = 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID';

export type RuleTarget =
  | { readonly type: 'ACCEPT' | 'DROP' | 'RETURN' }
  | { readonly type: 'REJECT'; readonly with?: string }
  | { readonly type: 'MASQUERADE'; readonly isRandomFully?: boolean }
  | { readonly type: 'DNAT'; readonly to: string }
  | { readonly type: 'MARK'; readonly op: 'or' | 'xor'; readonly bits: number }
  | { readonly type: 'jump'; readonly chain: string };

export const jump = (chain: string): RuleTarget => ({ type: 'jump', chain });

/** A chain of rules. Only built-in chains have a policy. */
export interface Chain {
  readonly policy?: 'ACCEPT' | 'DROP';
  readonly rules: readonly IptablesRule[];
}

export const builtInChains: Readonly<Record<TableName, readonly string[]>> = {
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
};

/** A machine's iptables tables. The owner of a chain replaces it as a whole. */
export class Iptables {
  private readonly tables = new Map<TableName, Map<string, Chain>>();
  private readonly changed: () => void;

  constructor(changed: () => void) {
    this.changed = changed;
    this.clear();
  }

  /** Resets to the empty built-in chains, with the policy ACCEPT. */
  clear(): void {
    for (const table of ['mangle', 'filter', 'nat'] as const) {
      const chains = builtInChains[table].map((name): [string, Chain] => [
        name,
        { policy: 'ACCEPT', rules: [] },
      ]);
      this.tables.set(table, new Map(chains));
    }
    this.changed();
  }

  table(name: TableName): ReadonlyMap<string, Chain> {
    return this.tables.get(name) as Map<string, Chain>;
  }

  chain(table: TableName, name: string): Chain | undefined {
    return this.tables.get(table)?.get(name);
  }

  /** Creates a chain or replaces its rules, like `iptables-restore --noflush`. */
  setChain(table: TableName, name: string, rules: readonly IptablesRule[]): void {
    const chains = this.tables.get(table) as Map<string, Chain>;
    chains.set(name, { ...chains.get(name), rules });
    this.changed();
  }

  removeChain(table: TableName, name: string): void {
    this.tables.get(table)?.delete(name);
    this.changed();
  }

  setPolicy(table: TableName, name: string, policy: 'ACCEPT' | 'DROP'): void {
    this.tables.get(table)?.set(name, { policy, rules: this.chain(table, name)?.rules ?? [] });
    this.changed();
  }

  /** Puts a rule first in a chain (`-I`) or last (`-A`), unless the chain has it (`-C`). */
  ensureRule(table: TableName, name: string, rule: IptablesRule, where: 'first' | 'last'): void {
    const rules = this.chain(table, name)?.rules ?? [];
    const key = keyOf(rule);
    if (rules.some((other) => keyOf(other) === key)) return;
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
