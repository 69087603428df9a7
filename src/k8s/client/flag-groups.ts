/** Flags that several components have in common (apiserver/pkg/server/options, component-base). */

/** The flags for secure serving, and for delegated authentication and authorization. */
export const servingFlags = (): string => `bool authentication-skip-lookup contention-profiling
bool authentication-tolerate-lookup-failure permit-address-sharing permit-port-sharing profiling
bool disable-http2-serving
duration authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
duration authorization-webhook-cache-unauthorized-ttl
int http2-max-streams-per-connection secure-port
list authorization-always-allow-paths disabled-metrics requestheader-allowed-names
list requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers
list requestheader-username-headers tls-cipher-suites tls-sni-cert-key
text allow-metric-labels allow-metric-labels-manifest cert-dir emulated-version
text show-hidden-metrics-for-version tls-cert-file tls-min-version tls-private-key-file`;

/** The flags for leader election and for the API client. */
export const electionFlags = (): string => `duration leader-elect-lease-duration
duration leader-elect-renew-deadline leader-elect-retry-period
float kube-api-qps
int kube-api-burst
text kube-api-content-type leader-elect-resource-lock leader-elect-resource-name
text leader-elect-resource-namespace master`;
