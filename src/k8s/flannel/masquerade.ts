/**
 * The rules of flanneld --ip-masq: packets from Pods to the outside get the node's address, and
 * packets between Pods keep theirs. Upstream: pkg/trafficmngr/iptables/iptables.go.
 */
import { jump, type IptablesRule, type Iptables } from '../../host/net/rule.ts';

const masq = 'flanneld masq';
const forward = 'flanneld forward';

/** Installs flannel's chain in the nat table, and the jump to it. */
export function setUpMasquerade(
  tables: Iptables,
  { network, isRandomFully }: { readonly network: string; readonly isRandomFully: boolean },
  subnet: string,
): void {
  const rules: IptablesRule[] = [
    { comment: masq, mark: { value: 0x4000, mask: 0x4000 }, target: { type: 'RETURN' } },
    { comment: masq, source: subnet, destination: network, target: { type: 'RETURN' } },
    { comment: masq, source: network, destination: subnet, target: { type: 'RETURN' } },
    { comment: masq, notSource: network, destination: subnet, target: { type: 'RETURN' } },
    {
      comment: masq,
      source: network,
      notDestination: '224.0.0.0/4',
      target: { type: 'MASQUERADE', isRandomFully },
    },
    {
      comment: masq,
      notSource: network,
      destination: network,
      target: { type: 'MASQUERADE', isRandomFully },
    },
  ];
  tables.setChain('nat', 'FLANNEL-POSTRTG', rules);
  tables.ensureRule(
    'nat',
    'POSTROUTING',
    { comment: masq, target: jump('FLANNEL-POSTRTG') },
    'last',
  );
}

/** Accepts forwarded packets from and to Pods, whatever the policy of the FORWARD chain is. */
export function setUpForwarding(tables: Iptables, network: string): void {
  tables.setChain('filter', 'FLANNEL-FWD', [
    { comment: forward, source: network, target: { type: 'ACCEPT' } },
    { comment: forward, destination: network, target: { type: 'ACCEPT' } },
  ]);
  tables.ensureRule('filter', 'FORWARD', { comment: forward, target: jump('FLANNEL-FWD') }, 'last');
}
