/** The flags of kube-proxy (cmd/kube-proxy/app/options.go). */
import { componentFlags } from '../client/command-line.ts';

export const proxyFlags = componentFlags('kube-proxy', {
  simulated: `bool iptables-localhost-nodeports masquerade-all
float kube-api-qps
int kube-api-burst
ip bind-address=0.0.0.0
list nodeport-addresses
text cluster-cidr config detect-local-mode=ClusterCIDR healthz-bind-address hostname-override
text kubeconfig metrics-bind-address proxy-mode=|iptables`,
  notSimulated: `bool bind-address-hard-fail cleanup conntrack-tcp-be-liberal init-only
bool ipvs-strict-arp profiling
duration config-sync-period conntrack-tcp-timeout-close-wait conntrack-tcp-timeout-established
duration conntrack-udp-timeout conntrack-udp-timeout-stream iptables-min-sync-period
duration iptables-sync-period ipvs-min-sync-period ipvs-sync-period ipvs-tcp-timeout
duration ipvs-tcpfin-timeout ipvs-udp-timeout
int conntrack-max-per-core conntrack-min healthz-port iptables-masquerade-bit metrics-port
int oom-score-adj
list ipvs-exclude-cidrs
text boot-id-file ipvs-scheduler kube-api-content-type machine-id-file master pod-bridge-interface
text pod-interface-name-prefix proxy-port-range show-hidden-metrics-for-version write-config-to`,
});

/** Returns the field of the configuration that a flag sets when there is no `--config`. */
export const fieldOfFlag = (flag: string): string | undefined =>
  ({
    'cluster-cidr': 'clusterCIDR',
    'detect-local-mode': 'detectLocalMode',
    'healthz-bind-address': 'healthzBindAddress',
    'iptables-localhost-nodeports': 'iptables.localhostNodePorts',
    'iptables-masquerade-bit': 'iptables.masqueradeBit',
    'kube-api-burst': 'clientConnection.burst',
    'kube-api-qps': 'clientConnection.qps',
    kubeconfig: 'clientConnection.kubeconfig',
    'masquerade-all': 'iptables.masqueradeAll',
    'metrics-bind-address': 'metricsBindAddress',
    'nodeport-addresses': 'nodePortAddresses',
    'proxy-mode': 'mode',
  })[flag];
