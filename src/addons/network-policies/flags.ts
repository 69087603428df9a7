/** The flags of kube-network-policies v0.9.1. Upstream: pkg/cmd. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const networkPoliciesFlags: SettingsDeclaration = {
  program: 'kube-network-policies',
  kind: 'flag',
  simulated: `bool fail-open=true
int v=0|1|2 nfqueue-id=98|100
text hostname-override logging-format=text`,
  notSimulated: `bool disable-nri netfilter-bug-1766-fix log-json-split-stream log-text-split-stream
duration log-flush-frequency
text kubeconfig metrics-bind-address vmodule log-json-info-buffer-size log-text-info-buffer-size`,
};
