/** The flags of NGINX Gateway Fabric v2.2 (cmd/gateway/commands.go), and the fields of its objects. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

const program = 'nginx-gateway-fabric';

export const fabricFlags: SettingsDeclaration = {
  program,
  kind: 'flag',
  simulated: `text gateway-ctlr-name gatewayclass service config agent-tls-secret=agent-tls
text leader-election-lock-name=nginx-gateway-leader-election
int health-port metrics-port=9113
bool health-disable leader-election-disable metrics-disable=true product-telemetry-disable=true`,
  notSimulated: `bool nginx-plus metrics-secure-serving snippets-filters help
bool gateway-api-experimental-features gateway-api-inference-extension nginx-one-tls-skip-verify
bool endpoint-picker-disable-tls endpoint-picker-tls-skip-verify usage-report-skip-verify
bool usage-report-enforce-initial-report
int nginx-one-telemetry-endpoint-port
list nginx-docker-secret
text nginx-one-dataplane-key-secret nginx-one-telemetry-endpoint-host nginx-scc usage-report-secret
text usage-report-endpoint usage-report-resolver usage-report-client-ssl-secret usage-report-ca-secret`,
};

export const nginxProxyFields: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'NginxProxy',
  simulated: `int kubernetes.deployment.replicas
text kubernetes.deployment.container.image.repository kubernetes.deployment.container.image.tag
text kubernetes.deployment.container.image.pullPolicy ipFamily=dual|ipv4
text kubernetes.service.type kubernetes.service.externalTrafficPolicy
text kubernetes.service.loadBalancerIP kubernetes.service.loadBalancerClass
list kubernetes.service.nodePorts kubernetes.service.loadBalancerSourceRanges`,
  notSimulated: `bool disableHTTP2 disableSNIHostValidation kubernetes.deployment.container.debug
int workerConnections
map dnsResolver logging metrics nginxPlus rewriteClientIP telemetry kubernetes.daemonSet
map kubernetes.deployment.autoscaling kubernetes.deployment.pod kubernetes.deployment.container.resources
map kubernetes.deployment.container.lifecycle kubernetes.deployment.container.readinessProbe
list kubernetes.deployment.container.hostPorts kubernetes.deployment.container.volumeMounts
list kubernetes.deployment.patches kubernetes.service.patches`,
};

/** The kinds, filters and fields of the other objects that the controller reads. */
export const fabricFeatures: SettingsDeclaration = {
  program,
  kind: 'setting',
  source: 'kinds and filters',
  simulated: `text HTTPRoute NginxGateway.logging.level=info
text RequestHeaderModifier ResponseHeaderModifier RequestRedirect URLRewrite`,
  notSimulated: `text GRPCRoute ClientSettingsPolicy ObservabilityPolicy UpstreamSettingsPolicy
text BackendTLSPolicy ListenerSet TCPRoute TLSRoute UDPRoute Gateway.tls
text AuthenticationFilter ProxySettingsPolicy RateLimitPolicy SnippetsPolicy WAFPolicy
text RequestMirror ExtensionRef CORS`,
};
