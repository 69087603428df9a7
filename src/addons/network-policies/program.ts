/**
 * kube-network-policies: enforces NetworkPolicies for a node's Pods, alongside a network plugin
 * that does not, such as flannel. Upstream: github.com/kubernetes-sigs/kube-network-policies.
 *
 * Simplified (NetworkPolicies): The kube-network-policies add-on enforces policies with packet
 * filter rules. The real program inspects the first packet of each connection itself.
 */
import type { Daemon, Process, Program } from '../../host/index.ts';
import { stackOf } from '../../host/net/stack.ts';
import { ApiClient, InformerFactory, klog } from '../../k8s/client/index.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import { exitingDaemon } from '../../k8s/client/start-up.ts';
import { readGoFlags } from '../go-flags.ts';
import { networkPoliciesFlags } from './flags.ts';
import { enforcePolicies, removePolicies } from '../policy-enforcement.ts';

export const networkPolicies: Program = { name: 'netpol', onSigterm: { exitCode: 0 }, start };

const watched = ['Pod', 'Namespace', 'NetworkPolicy'] as const;

function start(process: Process): Daemon {
  const flags = readGoFlags(process, networkPoliciesFlags);
  if (flags === undefined) return exitingDaemon(process, 2);
  const config = inClusterConfig(process);
  if (typeof config === 'string') {
    klog(process, 'E', 'main.go:77', config);
    process.end(1);
    return {};
  }
  const { server, credential } = config;
  const informers = new InformerFactory(
    new ApiClient(process, { server, credential, userAgent: 'kube-network-policies' }),
  );
  const node = flags.get('hostname-override') ?? process.machine.name;
  const { tables } = stackOf(process).filter;
  let isWaiting = false;
  const changed = () => {
    if (isWaiting || !watched.every((kind) => informers.of(kind).hasSynced)) return;
    isWaiting = true;
    process.after(100, {});
  };
  for (const kind of watched) {
    informers
      .of(kind)
      .on({ added: changed, updated: changed, deleted: changed, replaced: changed });
  }
  informers.start();
  klog(process, 'I', 'controller.go:279', '"Syncing nftables rules"');
  return {
    receive: () => {
      isWaiting = false;
      const [pods, namespaces, policies] = [
        informers.of('Pod').store.list(),
        informers.of('Namespace').store.list(),
        informers.of('NetworkPolicy').store.list(),
      ];
      enforcePolicies(tables, { pods, namespaces, policies }, node, 'kube-network-policies');
    },
    ended: () => removePolicies(tables),
  };
}
