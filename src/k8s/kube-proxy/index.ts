/**
 * kube-proxy: implements Service addresses on its node with iptables rules. The real one also has
 * ipvs and nftables modes; this one supports only iptables and IPv4. Upstream: cmd/kube-proxy/app.
 */
import { type Daemon, type Process, type Program, endOnSignal } from '../../host/index.ts';
import { goTime } from '../../host/go-time.ts';
import { httpResponse } from '../../host/net/http.ts';
import { serveHttp } from '../../host/net/serve-http.ts';
import { stackOf } from '../../host/net/stack.ts';
import { ApiClient, InformerFactory, releaseOf } from '../client/index.ts';
import { klog } from '../client/klog.ts';
import { commandFailed, isFlags, parseStartupFlags } from '../client/start-up.ts';
import { type ProxyConfig, readConfig } from './config.ts';
import { proxyFlags } from './flags.ts';
import { Proxier } from './proxier.ts';
import { ServiceHealth } from './service-health.ts';

export { proxiedPorts } from './service-ports.ts';
export { buildProxyRules } from './rules.ts';

export const kubeProxy: Program = {
  name: 'kube-proxy',
  start(process) {
    const flags = parseStartupFlags(process, proxyFlags, true);
    if (!isFlags(flags)) return flags;
    const config = readConfig(process, flags);
    return typeof config === 'string' ? commandFailed(process, config) : runProxy(process, config);
  },
};

function runProxy(process: Process, config: ProxyConfig): Daemon {
  const { server, credential } = config.client;
  const client = new ApiClient(process, {
    server,
    credential,
    userAgent: 'kube-proxy/v1.33.1 (linux/amd64) kubernetes/8adc0f0',
    qps: 5,
    burst: 10,
  });
  const informers = new InformerFactory(client);
  const proxier = new Proxier(stackOf(process), informers, config, new ServiceHealth(process));
  klog(process, 'I', 'server_linux.go:145', '"Using iptables Proxier"');
  klog(process, 'I', 'server.go:483', `"Version info" version="${releaseOf(process)}"`);
  informers.whenSynced(() =>
    klog(process, 'I', 'shared_informer.go:357', '"Caches are synced" controller="service config"'),
  );
  informers.start();
  serveHttp(process, config.healthPort, ({ path }) => {
    if (!path.startsWith('/healthz') && !path.startsWith('/livez')) {
      return httpResponse(404, '404 page not found\n');
    }
    const now = JSON.stringify(goTime(process));
    // Only a cluster autoscaler makes a node ineligible, and there is none.
    const more = path.startsWith('/healthz') ? ', "nodeEligible": true' : '';
    const body = `{"lastUpdated": ${now},"currentTime": ${now}${more}}`;
    return httpResponse(proxier.isHealthy ? 200 : 503, body);
  });
  serveHttp(
    process,
    config.metricsPort,
    ({ path }) =>
      path === '/proxyMode'
        ? httpResponse(200, 'iptables')
        : httpResponse(404, '404 page not found\n'),
    '127.0.0.1',
  );
  // kube-proxy has no signal handler, so Go's runtime exits with code 2.
  return { signal: endOnSignal(process, 2), ended: () => proxier.stop() };
}
