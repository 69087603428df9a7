/** The flags of kube-proxy (cmd/kube-proxy/app/options.go of 1.33). */
import { componentFlags } from '../client/command-line.ts';

export const proxyFlags = componentFlags('kube-proxy', {
  simulated: 'text config hostname-override kubeconfig',
  notSimulated: () => `bool bind-address-hard-fail cleanup conntrack-tcp-be-liberal init-only
bool iptables-localhost-nodeports ipvs-strict-arp masquerade-all profiling
duration config-sync-period conntrack-tcp-timeout-close-wait conntrack-tcp-timeout-established
duration conntrack-udp-timeout conntrack-udp-timeout-stream iptables-min-sync-period
duration iptables-sync-period ipvs-min-sync-period ipvs-sync-period ipvs-tcp-timeout
duration ipvs-tcpfin-timeout ipvs-udp-timeout
float kube-api-qps
int conntrack-max-per-core conntrack-min healthz-port iptables-masquerade-bit kube-api-burst
int metrics-port oom-score-adj
ip bind-address
list ipvs-exclude-cidrs nodeport-addresses
text cluster-cidr detect-local-mode healthz-bind-address ipvs-scheduler kube-api-content-type master
text metrics-bind-address pod-bridge-interface pod-interface-name-prefix proxy-mode
text proxy-port-range show-hidden-metrics-for-version write-config-to`,
});
