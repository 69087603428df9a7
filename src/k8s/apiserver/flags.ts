/** The flags of kube-apiserver (cmd/kube-apiserver/app/options of 1.33). */
import { componentFlags } from '../client/command-line.ts';
import { servingFlags } from '../client/flag-groups.ts';

export const apiserverFlags = componentFlags('kube-apiserver', {
  simulated: `ip advertise-address
bool allow-privileged enable-bootstrap-token-auth
list authorization-mode enable-admission-plugins disable-admission-plugins etcd-servers
list kubelet-preferred-address-types requestheader-allowed-names service-account-key-file
list requestheader-extra-headers-prefix requestheader-group-headers requestheader-username-headers
text client-ca-file etcd-cafile etcd-certfile etcd-keyfile kubelet-client-certificate
text kubelet-client-key proxy-client-cert-file proxy-client-key-file requestheader-client-ca-file
text service-account-issuer service-account-signing-key-file service-cluster-ip-range
text tls-cert-file tls-private-key-file token-auth-file
int secure-port`,
  notSimulated: () => `${servingFlags()}
bool aggregator-reject-forwarding-redirect anonymous-auth audit-log-compress
bool audit-log-truncate-enabled audit-webhook-batch-throttle-enable audit-webhook-truncate-enabled
bool audit-log-batch-throttle-enable emulation-forward-compatible enable-aggregator-routing
bool enable-garbage-collector enable-logs-handler enable-priority-and-fairness
bool encryption-provider-config-automatic-reload service-account-extend-token-expiration
bool runtime-config-emulation-forward-compatible service-account-lookup shutdown-send-retry-after
bool watch-cache
duration audit-log-batch-max-wait audit-webhook-batch-max-wait audit-webhook-initial-backoff
duration coordinated-leadership-lease-duration coordinated-leadership-renew-deadline
duration coordinated-leadership-retry-period etcd-compaction-interval etcd-readycheck-timeout
duration etcd-count-metric-poll-period etcd-db-metric-poll-interval etcd-healthcheck-timeout
duration event-ttl kubelet-timeout livez-grace-period request-timeout shutdown-delay-duration
duration service-account-max-token-expiration shutdown-watch-termination-grace-period
float audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps goaway-chance
int apiserver-count audit-log-batch-buffer-size audit-log-batch-max-size audit-log-maxage
int audit-log-batch-throttle-burst audit-log-maxbackup audit-log-maxsize delete-collection-workers
int audit-log-truncate-max-batch-size audit-log-truncate-max-event-size default-watch-cache-size
int audit-webhook-batch-buffer-size audit-webhook-batch-max-size audit-webhook-batch-throttle-burst
int audit-webhook-truncate-max-batch-size audit-webhook-truncate-max-event-size kubelet-port
int kubelet-read-only-port kubernetes-service-node-port lease-reuse-duration-seconds
int max-connection-bytes-per-sec max-mutating-requests-inflight max-requests-inflight
int min-request-timeout
ip bind-address
list admission-control api-audiences cors-allowed-origins etcd-servers-overrides oidc-signing-algs
list oidc-required-claim strict-transport-security-directives watch-cache-sizes
text admission-control-config-file audit-log-format audit-log-mode audit-log-path audit-log-version
text audit-policy-file audit-webhook-config-file audit-webhook-mode audit-webhook-version
text authentication-config authentication-token-webhook-config-file
text authentication-token-webhook-version authorization-config authorization-policy-file
text authorization-webhook-config-file authorization-webhook-version debug-socket-path
text egress-selector-config-file encryption-provider-config endpoint-reconciler-type etcd-prefix
text external-hostname kubelet-certificate-authority oidc-ca-file oidc-client-id oidc-groups-claim
text oidc-groups-prefix oidc-issuer-url oidc-username-claim oidc-username-prefix
text peer-advertise-ip peer-advertise-port peer-ca-file runtime-config service-account-jwks-uri
text service-account-signing-endpoint service-node-port-range storage-backend storage-media-type
text tracing-config-file`,
});
