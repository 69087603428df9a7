/** Writes the chains for NetworkPolicies into a node's packet filter, and removes them. */
import type { Iptables } from '../host/net/rule.ts';
import { type PolicySources, buildPolicyChains, isPolicyChain, rootChain } from './policy-rules.ts';

const jump = { comment: 'NetworkPolicies', target: { type: 'jump', chain: rootChain } } as const;

const enforcers = new WeakMap<Iptables, string>();

/** Returns the name of the add-on whose chains the tables have. */
export const enforcerOf = (tables: Iptables): string | undefined =>
  tables.chain('filter', rootChain) && enforcers.get(tables);

export function enforcePolicies(
  tables: Iptables,
  sources: PolicySources,
  node: string,
  addon: string,
): void {
  enforcers.set(tables, addon);
  const chains = buildPolicyChains(sources, node);
  for (const [name, rules] of chains) {
    if (JSON.stringify(tables.chain('filter', name)?.rules) !== JSON.stringify(rules))
      tables.setChain('filter', name, rules);
  }
  tables.ensureRule('filter', 'FORWARD', jump, 'first');
  removeChainsExcept(tables, chains);
}

export function removePolicies(tables: Iptables): void {
  tables.removeRules('filter', 'FORWARD', ({ comment }) => comment === jump.comment);
  removeChainsExcept(tables, new Map());
}

function removeChainsExcept(tables: Iptables, wanted: ReadonlyMap<string, unknown>): void {
  for (const name of [...tables.table('filter').keys()]) {
    if (isPolicyChain(name) && !wanted.has(name)) tables.removeChain('filter', name);
  }
}
