/**
 * Traefik as an Ingress controller: it watches the cluster, and updates its proxy and the Ingresses' addresses.
 *
 * Simplified (Ingress): Traefik serves only Ingresses. It has no dashboard, middlewares, kinds of its own or
 * Gateway API. Lesson goals that test an Ingress need ingress-nginx.
 */
import { keyOf } from '../../api/object.ts';
import type { Ingress } from '../../api/types.gen.ts';
import type { Daemon, Program } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import {
  ApiClient,
  InformerFactory,
  exitingDaemon,
  isOk,
  objectPath,
  resources,
} from '../../k8s/client/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import type { Json } from '../../lib/json.ts';
import { type Certificate, decodeCertificate } from '../../lib/x509/certificate.ts';
import { TraefikProxy } from './proxy.ts';
import { isOwnIngress, routersOf } from './routers.ts';
import { entryPointFlag, ingressProvider, traefikAnnotations, traefikFlags } from './settings.ts';
import { AnnotationNotes } from '../annotation-notes.ts';
import { hasCorrection } from '../../lib/corrections.ts';

export const traefikVersion = 'v3.7.11';

const batchMs = 100;
const retryMs = 5_000;

export const traefik = (version: string): Program => ({
  name: 'traefik',
  onSigterm: { exitCode: 0 },
  start: (process) => {
    const flags = new Map(
      process.args.slice(1).map((word) => {
        const [name = '', value = 'true'] = word.replace(/^--/, '').split(/=(.*)/s);
        return [name.toLowerCase(), value];
      }),
    );
    const config =
      flags.get(ingressProvider) === 'true'
        ? inClusterConfig(process)
        : `Kubarium simulates Traefik only as an Ingress controller, with --${ingressProvider}.`;
    if (typeof config === 'string') {
      process.printError(`${config}\n`);
      return exitingDaemon(process, 1);
    }
    reportNotSimulated(
      process,
      traefikFlags,
      [...flags].filter(([name]) => !entryPointFlag.test(name)),
    );
    const { server, credential } = config;
    const client = new ApiClient(process, {
      server,
      credential,
      userAgent: `traefik/${version}`,
    });
    return new IngressProvider(client, flags).start(version);
  },
});

class IngressProvider {
  private readonly client: ApiClient;
  private readonly flags: ReadonlyMap<string, string>;
  private readonly informers: InformerFactory;
  private readonly proxy: TraefikProxy;
  private readonly notes: AnnotationNotes;
  /** The errors of the last sync. */
  private errors: readonly string[] = [];
  private isScheduled = false;

  constructor(client: ApiClient, flags: ReadonlyMap<string, string>) {
    this.client = client;
    this.flags = flags;
    this.notes = new AnnotationNotes(client.process, traefikAnnotations);
    this.informers = new InformerFactory(client);
    this.proxy = new TraefikProxy(
      client.process,
      flags.get(`${ingressProvider}.strictprefixmatching`) === 'true',
    );
  }

  start(version: string): Daemon {
    this.log(`INF Traefik version ${version.replace(/^v/, '')}`);
    const schedule = () => this.schedule();
    for (const kind of ['Ingress', 'IngressClass', 'Service', 'EndpointSlice', 'Secret'] as const)
      this.informers
        .of(kind)
        .on({ added: schedule, updated: schedule, deleted: schedule, replaced: schedule });
    this.informers.start();
    const given = hasCorrection(this.client.process.machine, 'traefikEntryPoints')
      ? [...this.flags.keys()].flatMap((flag) => entryPointFlag.exec(flag)?.[1] ?? [])
      : [];
    for (const name of new Set(['traefik', 'web', 'websecure', ...given])) {
      const address = this.flags.get(`entrypoints.${name}.address`);
      if (address !== undefined) this.proxy.listen(name, address.replace('/tcp', ''));
    }
    return { receive: () => this.sync() };
  }

  private log(line: string): void {
    const { process } = this.client;
    process.print(`${formatTime(process.site.clock)} ${line}\n`);
  }

  private schedule(ms = batchMs): void {
    if (this.isScheduled || !this.informers.hasSynced) return;
    this.isScheduled = true;
    this.client.process.after(ms, 'sync');
  }

  private sync(): void {
    const { informers, proxy } = this;
    this.isScheduled = false;
    const classNamed = (name: string) => informers.of('IngressClass').store.get(name);
    const ingresses = informers
      .of('Ingress')
      .store.list()
      .filter((one) => isOwnIngress(one, classNamed));
    const routers = ingresses.flatMap((one) => routersOf(one, informers));
    const certificates = ingresses.flatMap((one) => this.certificatesOf(one));
    proxy.routers = routers
      .filter((one) => typeof one !== 'string')
      .sort((a, b) => b.priority - a.priority);
    proxy.certificates = certificates.filter((one) => typeof one !== 'string');
    const errors = [...routers, ...certificates].filter((one) => typeof one === 'string');
    for (const error of errors) if (!this.errors.includes(error)) this.log(`ERR ${error}`);
    this.errors = errors;
    this.notes.update({ Ingress: ingresses, Service: informers.of('Service').store.list() });
    for (const ingress of ingresses) this.publishAddress(ingress);
  }

  /** Returns the certificate of each TLS Secret, or its error. */
  private certificatesOf({ metadata, spec }: Ingress): (Certificate | string)[] {
    return (spec.tls ?? [])
      .filter(({ secretName }) => secretName)
      .map(({ secretName }) => {
        const key = `${metadata.namespace}/${secretName}`;
        const secret = this.informers.of('Secret').store.get(key);
        const problem = secret ? 'has no valid tls.crt' : 'does not exist';
        return (
          decodeCertificate(decodeBase64(secret?.data?.['tls.crt'] ?? '') ?? '') ??
          `Error configuring TLS error="secret ${key} ${problem}" ingress=${metadata.name}`
        );
      });
  }

  /** Copies the external addresses of Traefik's Service into an Ingress's status. */
  private publishAddress(ingress: Ingress): void {
    const key = this.flags.get(`${ingressProvider}.ingressendpoint.publishedservice`) ?? '';
    const service = this.informers.of('Service').store.get(key);
    const addresses = service?.status?.loadBalancer?.ingress ?? [];
    const ips = addresses.map(({ ip, hostname }) => ip ?? hostname);
    const current =
      ingress.status.loadBalancer?.ingress?.map(({ ip, hostname }) => ip ?? hostname) ?? [];
    if (service === undefined || ips.join(' ') === current.join(' ')) return;
    const status = {
      loadBalancer: { ingress: addresses.map(({ ip, hostname }) => (ip ? { ip } : { hostname })) },
    };
    this.client.request(
      {
        method: 'PUT',
        path: objectPath(resources.Ingress, keyOf(ingress), 'status'),
        body: { ...ingress, status } as unknown as Json,
        because: ['{} is answered at {}', ingress.metadata.name, ips.join(' ') || 'no address'],
      },
      (response) => {
        if (!isOk(response)) this.schedule(retryMs);
      },
    );
  }
}
