/** Reads a Service's rule from a node's iptables, which may differ from the API. It runs in the machine's thread. */
import type { Machine } from '../../../../host/index.ts';
import { stackOf } from '../../../../host/net/index.ts';
import type { IptablesRule, TableName } from '../../../../host/net/rule.ts';

export interface RuleQuery {
  readonly type: 'service-rule';
  /** Undefined for a node port. */
  readonly ip: string | undefined;
  readonly port: number;
  readonly protocol: string;
}

/** Returns the addresses that the node forwards to: none if it rejects, and undefined without a rule. */
export function readServiceRule(
  machine: Machine,
  { ip, port, protocol }: RuleQuery,
): string[] | undefined {
  const { tables } = stackOf({ machine }).filter;
  const find = (table: TableName, chain: string): IptablesRule | undefined =>
    tables
      .chain(table, chain)
      ?.rules.find(
        (rule) =>
          rule.destination === ip && rule.destinationPort === port && rule.protocol === protocol,
      );
  const visited = new Set<string>();
  function endpointsOf({ target, comment = '' }: IptablesRule): string[] {
    if (target.type === 'DNAT') return [target.to];
    // These exempt the cluster's own clients from `externalTrafficPolicy: Local`.
    if (/^(pod|route LOCAL) traffic /.test(comment)) return [];
    if (target.type !== 'jump' || visited.has(target.chain)) return [];
    visited.add(target.chain);
    return tables.chain('nat', target.chain)?.rules.flatMap(endpointsOf) ?? [];
  }
  const forwarding = find('nat', ip === undefined ? 'KUBE-NODEPORTS' : 'KUBE-SERVICES');
  if (forwarding) return endpointsOf(forwarding);
  return (find('filter', 'KUBE-SERVICES') ?? find('filter', 'KUBE-EXTERNAL-SERVICES')) && [];
}
