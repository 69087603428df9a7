/** The flags of MetalLB v0.15.2. Upstream: controller/main.go, speaker/main.go. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const controllerFlags: SettingsDeclaration = {
  program: 'MetalLB controller',
  kind: 'flag',
  simulated: `int port
text namespace lb-class log-level=info ml-secret-name cert-service-name webhook-secret
text webhook-mode=enabled tls-min-version=VersionTLS12`,
  notSimulated: `bool enable-pprof disable-cert-rotation webhook-http2
text deployment cert-dir tls-cipher-suites kubeconfig`,
};

export const speakerFlags: SettingsDeclaration = {
  program: 'MetalLB speaker',
  kind: 'flag',
  simulated: `bool ignore-exclude-lb
int port
text namespace lb-class log-level=info node-name pod-name ml-labels ml-secret-key-path`,
  notSimulated: `bool enable-pprof ml-wan-config
text host ml-bindaddr ml-bindport frrk8s-namespace kubeconfig`,
};
