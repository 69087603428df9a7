/** The flags of metrics-server v0.7.2. Upstream: docs/command-line-flags.txt. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const metricsServerFlags: SettingsDeclaration = {
  program: 'metrics-server',
  kind: 'flag',
  simulated: `bool kubelet-insecure-tls=true kubelet-use-node-status-port version
duration metric-resolution
int secure-port kubelet-port=0|10250 v=0|1|2
list kubelet-preferred-address-types=InternalIP|InternalIP,ExternalIP,Hostname|InternalIP,Hostname,ExternalIP|InternalIP,Hostname,InternalDNS,ExternalDNS,ExternalIP
text cert-dir=/tmp logging-format=text`,
  notSimulated: `bool audit-log-batch-throttle-enable audit-log-compress audit-log-truncate-enabled
bool audit-webhook-batch-throttle-enable audit-webhook-truncate-enabled authentication-skip-lookup
bool authentication-tolerate-lookup-failure contention-profiling help log-json-split-stream
bool deprecated-kubelet-completely-insecure permit-address-sharing permit-port-sharing profiling
duration audit-log-batch-max-wait audit-webhook-batch-max-wait audit-webhook-initial-backoff
duration authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
duration authorization-webhook-cache-unauthorized-ttl kubelet-request-timeout log-flush-frequency
float audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps
int audit-log-batch-buffer-size audit-log-batch-max-size audit-log-batch-throttle-burst
int audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-log-truncate-max-batch-size
int audit-log-truncate-max-event-size audit-webhook-batch-buffer-size audit-webhook-batch-max-size
int audit-webhook-batch-throttle-burst audit-webhook-truncate-max-batch-size
int audit-webhook-truncate-max-event-size http2-max-streams-per-connection
ip bind-address
list authorization-always-allow-paths requestheader-allowed-names requestheader-extra-headers-prefix
list requestheader-group-headers requestheader-username-headers tls-cipher-suites tls-sni-cert-key
text audit-log-format audit-log-mode audit-log-path audit-log-version audit-policy-file
text audit-webhook-config-file audit-webhook-mode audit-webhook-version authentication-kubeconfig
text authorization-kubeconfig client-ca-file debug-socket-path kubeconfig kubelet-certificate-authority
text kubelet-client-certificate kubelet-client-key log-json-info-buffer-size node-selector
text requestheader-client-ca-file tls-cert-file tls-min-version tls-private-key-file vmodule`,
};
