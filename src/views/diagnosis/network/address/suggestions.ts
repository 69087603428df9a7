/** Finds the addresses that the laptop's browser may suggest: those that lead to a web server now. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Ingress, Pod } from '../../../../api/types.gen.ts';
import { findPort } from '../../../../k8s/controllers/endpoints/backends.ts';
import { parseUrl } from '../../../../lib/web/url.ts';
import type { SuggestedAddress } from '../../diagnosis.ts';
import type { Examination } from '../../examination.ts';
import { allServices, hasImage, isDesktop, listAll, nameOf, selectedPods } from '../../objects.ts';
import type { Backend } from '../ingress.ts';
import { followRequest } from './follow-request.ts';
import { tcpPortsOf } from './machines.ts';
import { resolveHost } from './names.ts';
import { outerHost, outerPort, type Request } from './request.ts';
import { allRoutes, declaredHosts, proxyOf } from './routing.ts';
import { desktopNodeIp } from '../../../../programs/docker-desktop/addresses.ts';

type Client = Omit<Request, 'address' | 'host'>;

const maxSuggestions = 12;
/** The number of nodes, host names and paths that are tried for one port. */
const maxTries = 4;

/** A socket does not tell its protocol, so these are recognised by convention. */
const tlsPorts = new Set([443, 6443, 8443, 9443, 10_250]);
const otherPorts = new Set([22, 53, 3306, 5432, 5672, 6379, 9042, 11_211, 27_017]);
const databases = /(^|\/)(redis|mysql|mariadb|postgres|mongo|memcached|cassandra)([:@]|$)/;

/** Returns one working address for each node port that serves web pages. */
export async function suggestAddresses(client: Client): Promise<SuggestedAddress[]> {
  const found: SuggestedAddress[] = [];
  for (const examination of client.clusters) {
    for (const service of examination.once(allServices)) {
      if (found.length >= maxSuggestions) return found;
      const own: string[] = [];
      for (const backend of tcpPortsOf(service).filter(outerPort)) {
        const address = await firstWorking(client, backend, candidatesFor(backend, examination));
        if (address !== undefined) own.push(address);
      }
      // HTTPS starts with a warning about the certificate, so it is offered only without HTTP.
      const plain = own.filter((address) => !address.startsWith('https:'));
      for (const address of plain.length > 0 ? plain : own)
        found.push({ name: nameOf(service), address });
    }
  }
  return found;
}

/** Returns the address that a failed request meant, or another one of its node port, if it works. */
export async function workingAddressFor(
  client: Client,
  meant: string,
): Promise<string | undefined> {
  const address = parseUrl(meant);
  if (address === undefined) return undefined;
  const { host, port, path } = address;
  const { diagnosis, instead = meant } = await followRequest({ ...client, address, host });
  const cluster = client.clusters.find(({ observer }) =>
    [...observer.machines.values()].some(
      ({ description: { name, ip } }) => name === host || ip === host,
    ),
  );
  const examination = cluster ?? client.examination;
  const backend = examination
    .once(allServices)
    .flatMap(tcpPortsOf)
    .find((one) => one.port.nodePort === port);
  if (backend === undefined || host === 'localhost' || isDesktop(examination))
    return diagnosis ? undefined : meant;
  const hosts = [host, parseUrl(instead)?.host ?? host];
  return firstWorking(client, backend, addressesOf(backend, examination, hosts, [path]));
}

async function firstWorking(
  client: Client,
  backend: Backend,
  urls: readonly string[],
): Promise<string | undefined> {
  for (const url of urls) {
    const address = parseUrl(url);
    if (address === undefined) continue;
    const request = { ...client, address, host: address.host };
    if (!(await followRequest(request)).diagnosis && (await hasRules(request, backend))) return url;
  }
  return undefined;
}

/** Whether the addressed node forwards a Service yet. The diagnosis ignores what passes by itself. */
async function hasRules(request: Request, { service: { metadata } }: Backend): Promise<boolean> {
  const { world } = request.examination;
  const resolved = await resolveHost(request);
  const ip = resolved === '127.0.0.1' && isDesktop(request.examination) ? desktopNodeIp : resolved;
  const machine = world.observer.descriptions.find((each) => each.ip === ip);
  const details = machine && (await world.queryMachine(machine.name, { type: 'network' }));
  return details?.network?.services.includes(`${metadata.namespace}/${metadata.name}`) === true;
}

const firstFew = (values: readonly string[]): string[] =>
  [...new Set(values)].filter(Boolean).slice(0, maxTries);

/** Returns the addresses at which a node port may answer. A proxy may need a host name or a path. */
function candidatesFor(backend: Backend, examination: Examination): string[] {
  const pods = selectedPods(backend.service, examination);
  const ips = [undefined, ...pods.slice(0, maxTries)].map((pod) => outerHost(examination, pod));
  const isServed = (owner: ApiObject): boolean => pods.includes(proxyOf(owner, examination) as Pod);
  const names = examination
    .once(declaredHosts)
    .filter(({ owner }) => isServed(owner))
    .map(({ host }) => host);
  const paths = [
    '/',
    ...listAll<Ingress>(examination, 'Ingress')
      .filter(isServed)
      .flatMap(({ spec }) => spec.rules ?? [])
      .flatMap(({ http }) => http?.paths ?? [])
      .map(({ path = '/' }) => path.replace(/[(*$].*/, '')),
    ...allRoutes(examination)
      .filter(isServed)
      .flatMap(({ spec }) => spec.rules ?? [])
      .flatMap(({ matches }) => matches)
      .map(({ path }) => path.value),
  ];
  return addressesOf(backend, examination, [...firstFew(names), ...firstFew(ips)], firstFew(paths));
}

/** Combines hosts and paths with a node port and its scheme. Returns none if it serves no web pages. */
function addressesOf(
  { service, port }: Backend,
  examination: Examination,
  hosts: readonly string[],
  paths: readonly string[],
): string[] {
  const pods = selectedPods(service, examination);
  // No container runs on a hollow node.
  const pod = pods.find(({ metadata }) => examination.observer.runtime.get(metadata.uid));
  const target = pod && findPort(pod, port);
  if (!pod || !target || otherPorts.has(target)) return [];
  if (pod.spec.containers.length === 1 && hasImage(pod, databases)) return [];
  const isTls = tlsPorts.has(target) || port.appProtocol === 'https';
  // An Ingress with a certificate redirects HTTP to port 443, which is not its node port.
  const redirected = listAll<Ingress>(examination, 'Ingress')
    .filter((ingress) => !isTls && pods.includes(proxyOf(ingress, examination) as Pod))
    .flatMap(({ spec }) => spec.tls ?? [])
    .flatMap((tls) => tls.hosts ?? []);
  return hosts
    .filter((host) => !redirected.includes(host))
    .flatMap((host) =>
      paths.map(
        (path) =>
          `${isTls ? 'https://' : ''}${host}:${outerPort({ service, port })}${path === '/' ? '' : path}`,
      ),
    );
}
