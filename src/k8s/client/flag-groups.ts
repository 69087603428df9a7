/** Flags that several components have in common (apiserver/pkg/server/options, component-base). */

/** The flags for secure serving, metrics, and authentication by a proxy. */
export const servingFlags = `bool contention-profiling disable-http2-serving permit-address-sharing permit-port-sharing
bool profiling
duration authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
duration authorization-webhook-cache-unauthorized-ttl
int http2-max-streams-per-connection secure-port
ip bind-address
list disabled-metrics emulated-version requestheader-allowed-names
list requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers
list requestheader-username-headers tls-cipher-suites tls-sni-cert-key
text allow-metric-labels allow-metric-labels-manifest cert-dir client-ca-file
text requestheader-client-ca-file show-hidden-metrics-for-version tls-cert-file tls-min-version
text tls-private-key-file`;

/** The flags for leader election, the API client, and delegated authentication. */
export const electionFlags = `bool authentication-skip-lookup authentication-tolerate-lookup-failure leader-elect
duration leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period
float kube-api-qps
int kube-api-burst
list authorization-always-allow-paths
text authentication-kubeconfig authorization-kubeconfig kube-api-content-type kubeconfig
text leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace master`;
