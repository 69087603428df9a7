/** Reads the firewall rules that were added with `iptables`. It runs in the machine's thread. */
import type { Machine } from '../../../../host/index.ts';
import { stackOf } from '../../../../host/net/index.ts';

export interface FirewallRule {
  readonly chain: 'INPUT' | 'OUTPUT';
  /** Its matches, as `iptables -S` prints them. */
  readonly matches: string;
  readonly target: string;
}

export function readFirewall(machine: Machine): FirewallRule[] {
  if (!machine.isOn) return [];
  const table = stackOf({ machine }).filter.tables.table('filter');
  return (['INPUT', 'OUTPUT'] as const).flatMap((chain) =>
    (table.get(chain)?.rules ?? []).flatMap(({ compiled, target }) =>
      compiled ? { chain, matches: compiled.text.trim(), target: target.type } : [],
    ),
  );
}
