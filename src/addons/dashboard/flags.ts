/** The flags of the Dashboard v2.7.0, of its metrics scraper v1.0.8, and of Headlamp. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const dashboardFlags: SettingsDeclaration = {
  program: 'dashboard',
  kind: 'flag',
  simulated: `bool auto-generate-certificates enable-insecure-login enable-skip-login
int insecure-port port token-ttl
ip bind-address insecure-bind-address
list authentication-mode=token
text metrics-provider=sidecar|none namespace`,
  notSimulated: `bool disable-settings-authorizer logtostderr
int metric-client-check-period v
text api-log-level apiserver-host default-cert-dir heapster-host kubeconfig locale-config
text sidecar-host system-banner system-banner-severity tls-cert-file tls-key-file`,
};

export const scraperFlags: SettingsDeclaration = {
  program: 'metrics-sidecar',
  kind: 'flag',
  simulated: 'duration metric-resolution',
  notSimulated: `bool logtostderr
duration metric-duration
text db-file kubeconfig log-level namespace`,
};

export const headlampFlags: SettingsDeclaration = {
  program: 'headlamp-server',
  kind: 'flag',
  simulated: `bool in-cluster=true
int port
text plugins-dir=/headlamp/plugins`,
  notSimulated: `bool dev enable-dynamic-clusters enable-helm insecure-ssl metrics-enabled
bool oidc-use-access-token tracing-enabled watch-plugins-changes
text base-url html-static-dir kubeconfig listen-addr log-level oidc-callback-url oidc-client-id
text oidc-client-secret oidc-idp-issuer-url oidc-scopes otlp-endpoint proxy-urls service-name
text skipped-kube-contexts tls-cert-path tls-key-path`,
};
