/**
 * The NGINX Ingress controller: generates nginx.conf from the cluster's Ingresses, runs nginx with
 * it, and writes its address into each Ingress's status. Upstream:
 * github.com/kubernetes/ingress-nginx (internal/ingress/controller/nginx.go, controller.go).
 *
 * Simplified (Ingress): The ingress-nginx controller reloads nginx when Pods change. The real one
 * updates the list of Pods without a reload.
 *
 * Simplified (Ingress): The ingress-nginx controller has no admission webhook, so it does not
 * reject an Ingress when you create it. It has no leader election either: every replica writes the
 * status.
 */
import {
  derivePublicKey,
  encodePrivateKey,
  keyPairProblem,
  namedKey,
} from '../../lib/x509/keys.ts';
import { type Daemon, type Process, type Program, type Signal } from '../../host/index.ts';
import { httpResponse } from '../../host/net/http.ts';
import { serveHttp } from '../../host/net/serve-http.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import type { ApiObject } from '../../api/object.ts';
import type { EndpointSlice, Ingress } from '../../api/types.gen.ts';
import {
  ApiClient,
  encodeCertificate,
  EventRecorder,
  InformerFactory,
  klog,
  parseFlags,
} from '../../k8s/client/index.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import { fakeCertificate, renderNginxConfig } from './configuration.ts';
import type { IngressSources } from './routes.ts';
import { IngressStatusWriter } from './status.ts';

const component = 'nginx-ingress-controller';
const healthPort = 10_254;
const configurationPath = '/etc/nginx/nginx.conf';
/** Upstream reloads 0.3 times a second at most. */
const betweenSyncsMs = 3_333;
const watched = ['Ingress', 'IngressClass', 'Service', 'EndpointSlice', 'Secret'] as const;

/**
 * @param nginx the nginx program.
 * @param versions the versions to print in the start-up banner.
 */
export const ingressController = (
  nginx: Program,
  versions: { readonly controller: string; readonly nginx: string },
): Program => ({
  name: component,
  start: (process) => {
    process.print(banner(versions));
    const config = inClusterConfig(process);
    if (typeof config === 'string') {
      klog(
        process,
        'E',
        'main.go:84',
        `Error while initiating a connection to the Kubernetes API server. Reason: ${config}`,
      );
      process.end(255);
      return {};
    }
    const { server, credential, url } = config;
    klog(process, 'I', 'main.go:205', `"Creating API client" host="${url}"`);
    const userAgent = `${component}/${versions.controller}`;
    return new IngressNginx(
      new ApiClient(process, { server, credential, userAgent }),
      nginx,
    ).start();
  },
});

const banner = (versions: { readonly controller: string; readonly nginx: string }): string => {
  const rule = `${'-'.repeat(79)}\n`;
  return (
    `${rule}NGINX Ingress controller\n  Release:       ${versions.controller}\n` +
    '  Repository:    https://github.com/kubernetes/ingress-nginx\n' +
    `  nginx version: nginx/${versions.nginx}\n\n${rule}\n`
  );
};

type TimerEvent = 'sync' | 'status';

class IngressNginx {
  private readonly client: ApiClient;
  private readonly process: Process;
  private readonly nginx: Program;
  private readonly flags: ReadonlyMap<string, string>;
  private readonly informers: InformerFactory;
  private readonly recorder: EventRecorder;
  private readonly status: IngressStatusWriter;
  private server: Process | undefined;
  private running = { text: '', withoutEndpoints: '' };
  private syncedAt = -betweenSyncsMs;
  private isWaiting = false;

  constructor(client: ApiClient, nginx: Program) {
    this.client = client;
    this.process = client.process;
    this.nginx = nginx;
    this.flags = parseFlags(this.process.args);
    this.informers = new InformerFactory(client);
    this.recorder = new EventRecorder(client, { component });
    this.status = new IngressStatusWriter(client, this.informers, this.flags);
  }

  start(): Daemon {
    const { process, informers } = this;
    process.files.makeDirectory('/etc/ingress-controller/ssl');
    process.files.write(
      fakeCertificate,
      encodeCertificate({
        commonName: 'Kubernetes Ingress Controller Fake Certificate',
        organizations: ['Acme Co'],
        key: derivePublicKey(namedKey('ingress')),
      }) + encodePrivateKey(namedKey('ingress')),
    );
    klog(process, 'I', 'nginx.go:273', '"Starting NGINX Ingress controller"');
    for (const kind of watched) {
      informers.of(kind).on({
        added: (object) => this.onChange(object),
        updated: (object) => this.onChange(object),
        deleted: () => this.scheduleSync(),
        replaced: () => this.scheduleSync(),
      });
    }
    this.status.watch();
    informers.start();
    serveHttp(process, healthPort, ({ path }) =>
      path !== '/healthz'
        ? httpResponse(404, '404 page not found\n')
        : this.isServing
          ? httpResponse(200, 'ok')
          : httpResponse(500, 'nginx is not running\n'),
    );
    process.after(0, 'status' satisfies TimerEvent);
    return {
      receive: (event: TimerEvent) => (event === 'sync' ? this.sync() : this.updateStatus()),
      signal: (signal) => this.signal(signal),
    };
  }

  private get isServing(): boolean {
    return this.server !== undefined && this.server.exitCode === undefined;
  }

  private onChange(object: ApiObject): void {
    if (object.kind === 'Ingress' && this.isOurs(object as Ingress)) {
      this.recorder.record(object, {
        type: 'Normal',
        reason: 'Sync',
        message: 'Scheduled for sync',
      });
    }
    this.scheduleSync();
  }

  private scheduleSync(): void {
    if (this.isWaiting || !watched.every((kind) => this.informers.of(kind).hasSynced)) return;
    this.isWaiting = true;
    const { now } = this.process.site;
    this.process.after(
      Math.max(0, this.syncedAt + betweenSyncsMs - now),
      'sync' satisfies TimerEvent,
    );
  }

  /**
   * Whether this controller handles an Ingress: by class, legacy annotation, or flag if it has
   * neither.
   */
  private isOurs({ metadata, spec }: Ingress): boolean {
    const { flags } = this;
    const annotated = metadata.annotations?.['kubernetes.io/ingress.class'];
    if (annotated !== undefined) return annotated === (flags.get('ingress-class') ?? 'nginx');
    if (spec.ingressClassName === undefined)
      return flags.get('watch-ingress-without-class') === 'true';
    const { controller } =
      this.informers.of('IngressClass').store.get(spec.ingressClassName)?.spec ?? {};
    return controller === (flags.get('controller-class') ?? 'k8s.io/ingress-nginx');
  }

  private get ingresses(): readonly Ingress[] {
    return this.informers
      .of('Ingress')
      .store.list()
      .filter((one) => this.isOurs(one));
  }

  private sync(): void {
    const { process } = this;
    this.isWaiting = false;
    this.syncedAt = process.site.now;
    const next = renderNginxConfig(this.cluster);
    if (next.text === this.running.text) return;
    const isNew = next.withoutEndpoints !== this.running.withoutEndpoints;
    if (isNew)
      klog(
        process,
        'I',
        'controller.go:217',
        '"Configuration changes detected, backend reload required"',
      );
    this.running = next;
    process.files.write(configurationPath, next.text);
    if (this.isServing) this.server?.kill('SIGHUP');
    else this.startNginx();
    if (!isNew) return;
    klog(process, 'I', 'controller.go:231', '"Backend successfully reloaded"');
    const { POD_NAME: name, POD_NAMESPACE: namespace } = process.env;
    const pod = this.informers.of('Pod').store.get(`${namespace}/${name}`);
    const message = 'NGINX reload triggered due to a change in configuration';
    if (pod !== undefined) this.recorder.record(pod, { type: 'Normal', reason: 'RELOAD', message });
  }

  private startNginx(): void {
    const { process, nginx } = this;
    klog(process, 'I', 'nginx.go:319', '"Starting NGINX process"');
    this.server = process.machine.spawn({
      program: nginx,
      args: ['nginx', '-c', configurationPath],
      parent: process,
      stdout: process.stdout,
      stderr: process.stderr,
    });
  }

  private get cluster(): IngressSources {
    const { informers, process, ingresses } = this;
    const slices = new Map<string, EndpointSlice[]>();
    for (const slice of informers.of('EndpointSlice').store.list()) {
      const key = `${slice.metadata.namespace}/${slice.metadata.labels?.['kubernetes.io/service-name'] ?? ''}`;
      slices.set(key, [...(slices.get(key) ?? []), slice]);
    }
    return {
      ingresses,
      service: (key) => informers.of('Service').store.get(key),
      slices: (key) => slices.get(key) ?? [],
      certificate: (key) => {
        const { data } = informers.of('Secret').store.get(key) ?? {};
        const [text = '', privateKey = ''] = ['tls.crt', 'tls.key'].map((name) =>
          decodeBase64(data?.[name] ?? ''),
        );
        const problem = keyPairProblem(text, privateKey);
        if (data !== undefined && problem !== undefined)
          klog(
            process,
            'W',
            'backend_ssl.go:47',
            `Error obtaining X.509 certificate: unexpected error creating SSL Cert: certificate and private key does not have a matching public key: ${problem}`,
          );
        if (problem !== undefined) {
          klog(
            process,
            'W',
            'controller.go:1468',
            `Error getting SSL certificate "${key}": local SSL certificate ${key} was not found. Using default certificate`,
          );
          return undefined;
        }
        const file = `/etc/ingress-controller/ssl/${key.replace('/', '-')}.pem`;
        process.files.write(file, `${text}\n${privateKey}`);
        return file;
      },
    };
  }

  private updateStatus(): void {
    this.process.after(60_000, 'status' satisfies TimerEvent);
    this.status.write(this.ingresses);
  }

  private signal(signal: Signal): boolean {
    if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
    const { process } = this;
    klog(process, 'I', 'sigterm.go:36', '"Received SIGTERM, shutting down"');
    klog(process, 'I', 'nginx.go:395', '"Shutting down controller queues"');
    this.status.clear(this.ingresses, () => {
      klog(process, 'I', 'nginx.go:411', '"Stopping NGINX process"');
      this.server?.kill('SIGQUIT');
      klog(process, 'I', 'nginx.go:424', '"NGINX process has stopped"');
      process.end(0);
    });
    return true;
  }
}
