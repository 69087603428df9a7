/**
 * metrics-server: scrapes every kubelet each 15 s, and serves the difference between the last two
 * scrapes as metrics.k8s.io. It keeps no older data. The API server proxies requests for that group
 * to it. Upstream: github.com/kubernetes-sigs/metrics-server (pkg/server, pkg/scraper,
 * pkg/storage).
 *
 * Simplified (Metrics and autoscaling; note kubeletCertificates): metrics-server does not verify the kubelets' certificates,
 * so it works without the `--kubelet-insecure-tls` that a real kubeadm cluster needs. It does not
 * authorize requests itself.
 */
import type { Connection, Daemon, Process, Program } from '../../host/index.ts';
import { serveHttp } from '../../host/net/serve-http.ts';
import { httpResponse } from '../../host/net/http.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import type { Node } from '../../api/types.gen.ts';
import { ApiClient, InformerFactory, isOk, klog } from '../../k8s/client/index.ts';
import { credentialPaths } from '../../k8s/client/kubelet-credentials.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import type { ClientMessage, Credential } from '../../k8s/client/wire.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import { exitingDaemon } from '../../k8s/client/start-up.ts';
import { showNote, reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { serveMetricsApi } from './api.ts';
import { metricsServerFlags } from './flags.ts';
import { MetricsStorage } from './samples.ts';
import { rejectPlainHttp } from '../../k8s/client/tls-port.ts';
import { startedWith } from '../../lib/corrections.ts';

const kubeletPort = 10_250;
const defaultPort = 10_250;
/** Users' copies of an earlier version of the manifest probe this port, without TLS. */
const healthPort = 10_251;
const defaultResolutionMs = 60_000;

export const metricsServer = (version: string): Program => ({
  name: 'metrics-server',
  onSigterm: { exitCode: 0 },
  start: (process) => start(process, version),
});

/** Returns the flags, or the error message for invalid ones. */
function readFlags(args: readonly string[], version: string): ReadonlyMap<string, string> | string {
  // Some manifests repeat the program's name in `args`, which it ignores.
  const flags = parseCommandLine(
    args.filter((word, i) => i === 0 || word !== '/metrics-server'),
    metricsServerFlags,
  );
  if (typeof flags === 'string') return flags;
  const [resolution = '1m0s', timeout = '10s'] = [
    'metric-resolution',
    'kubelet-request-timeout',
  ].map((name) => flags.get(name));
  const resolutionMs = parseGoDuration(resolution) ?? 0;
  // The real v0.4 has no minimum.
  if (version < 'v0.5')
    return resolutionMs < 1_000
      ? 'a metric-resolution below 1s is not simulated in Kubarium'
      : flags;
  if (resolutionMs < 10_000)
    return `metric-resolution should be a time duration at least 10s, but value ${resolution} provided`;
  if (version >= 'v0.7' && resolutionMs * 0.9 < (parseGoDuration(timeout) ?? 0))
    return `metric-resolution should be larger than kubelet-request-timeout, but metric-resolution value ${resolution} kubelet-request-timeout value ${timeout} provided`;
  if (flags.has('kubelet-certificate-authority') && flags.get('kubelet-insecure-tls') === 'true')
    return 'cannot use both --kubelet-certificate-authority and --kubelet-insecure-tls';
  return flags;
}

function start(process: Process, version: string): Daemon {
  const flags = readFlags(process.args, version);
  if (typeof flags === 'string') {
    process.printError(`Error: ${flags}\npanic: ${flags}\n`);
    return exitingDaemon(process, 2);
  }
  if (flags.has('version')) {
    process.print(`${version}\n`);
    return exitingDaemon(process, 0);
  }
  reportNotSimulated(process, metricsServerFlags, flags);
  const isSelfSigned = process.machine.files.stat(`${credentialPaths.folder}/kubelet.crt`);
  // The real add-on of minikube has the flag.
  if (
    isSelfSigned &&
    !flags.has('kubelet-insecure-tls') &&
    !process.machine.name.startsWith('minikube')
  )
    showNote(process, 'kubeletCertificates');
  const config = inClusterConfig(process);
  if (typeof config === 'string') {
    klog(process, 'E', 'server.go:85', `"unable to start" err="${config}"`);
    process.end(1);
    return {};
  }
  const { server, credential } = config;
  const client = new ApiClient(process, {
    server,
    credential,
    userAgent: `metrics-server/${version}`,
  });
  new MetricsServer(client, credential, flags, version).start();
  return {};
}

class MetricsServer {
  private readonly client: ApiClient;
  private readonly credential: Credential | undefined;
  private readonly informers: InformerFactory;
  private readonly samples: MetricsStorage;
  private readonly kubelets = new Map<string, ApiClient>();
  private readonly version: string;
  private readonly port: number;
  private readonly usesNodeStatusPort: boolean;
  private readonly resolutionMs: number;
  private readonly address: number;

  constructor(
    client: ApiClient,
    credential: Credential | undefined,
    flags: ReadonlyMap<string, string>,
    version: string,
  ) {
    this.version = version;
    this.client = client;
    this.credential = credential;
    this.informers = new InformerFactory(client);
    this.usesNodeStatusPort = (flags.get('kubelet-use-node-status-port') ?? 'false') !== 'false';
    this.port = Number(flags.get('secure-port') ?? defaultPort);
    const resolutionMs = parseGoDuration(flags.get('metric-resolution') ?? '') ?? 0;
    this.resolutionMs = resolutionMs > 0 ? resolutionMs : defaultResolutionMs;
    const { process } = client;
    this.samples = new MetricsStorage(startedWith(process.machine, 'resourceModel'));
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  start(): void {
    const { process } = this.client;
    for (const kind of ['Node', 'Pod'] as const) this.informers.of(kind);
    this.informers.start();
    process.net.listen(process, this.port, (connection) => ({
      received: (payload) => this.serve(payload as ClientMessage, connection),
    }));
    serveHttp(process, healthPort, ({ path }) => {
      const { status, body } = this.healthAt(path);
      return httpResponse(status, body);
    });
    klog(process, 'I', 'secure_serving.go:213', `Serving securely on [::]:${this.port}`);
    process.site.after(1_000, this.address, {});
  }

  /** Called by the kernel only: scrapes the kubelets. */
  receive(): void {
    const { process } = this.client;
    process.site.after(this.resolutionMs, this.address, {});
    const nodes = this.informers.of('Node').store.list();
    this.samples.retainNodes(new Set(nodes.map(({ metadata }) => metadata.name)));
    for (const node of nodes) this.scrape(node);
  }

  private scrape(node: Node): void {
    const { name } = node.metadata;
    const ip = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
    if (ip === undefined) return;
    const port =
      (this.usesNodeStatusPort && node.status?.daemonEndpoints?.kubeletEndpoint?.Port) ||
      kubeletPort;
    // The roles of the earlier manifests allow only nodes/stats.
    const target =
      this.version < 'v0.6'
        ? { path: '/stats/summary', query: { only_cpu_and_memory: 'true' } }
        : { path: '/metrics/resource' };
    this.kubelet(ip, port).request({ method: 'GET', ...target }, (response) => {
      if (isOk(response)) this.samples.store(name, String(response.body));
      else {
        this.samples.drop(name);
        klog(
          this.client.process,
          'E',
          'scraper.go:149',
          `"Failed to scrape node" err="${String(response.body)}" node="${name}"`,
        );
      }
    });
  }

  private kubelet(ip: string, port: number): ApiClient {
    let known = this.kubelets.get(`${ip}:${port}`);
    if (known === undefined) {
      const { process } = this.client;
      const server = { ip, port };
      known = new ApiClient(process, {
        server,
        credential: this.credential,
        userAgent: `metrics-server/${this.version}`,
      });
      this.kubelets.set(`${ip}:${port}`, known);
    }
    return known;
  }

  private serve(message: ClientMessage, connection: Connection): void {
    if (rejectPlainHttp(message, connection) || message.type !== 'request') return;
    const { id, request } = message;
    const pods = this.informers.of('Pod').store;
    const nodes = this.informers.of('Node').store;
    const response = /^\/(healthz|livez|readyz)/.test(request.path)
      ? this.healthAt(request.path)
      : serveMetricsApi(request, { samples: this.samples, pods, nodes });
    connection.send({ type: 'response', id, response });
  }

  private healthAt(path: string): { status: number; body: string } {
    return path.startsWith('/readyz') && !this.samples.isReady
      ? { status: 500, body: '[-]metric-storage-ready failed: no metrics to serve\n' }
      : { status: 200, body: 'ok' };
  }
}
