/** Resolves a request's host name as its client does. */
import { isPodReady } from '../../../../api/kinds/pod/queries.ts';
import type { ConfigMap, Pod, Service } from '../../../../api/types.gen.ts';
import { isIp } from '../../../../host/net/address.ts';
import { searchCandidates } from '../../../../host/net/resolver.ts';
import { publicAddressOf } from '../../../../internet/internet.ts';
import { backendOf } from '../../../../k8s/controllers/endpoints/backends.ts';
import { nearMiss } from '../../../../lib/near-miss.ts';
import type { AddressDiagnosis } from '../../diagnosis.ts';
import { namespaceFlag } from '../../examination.ts';
import { checkDnsService } from '../dns.ts';
import { listOf } from '../../findings.ts';
import {
  allServices,
  findService,
  isDesktop,
  nameOf,
  selectedPods,
  servicesOf,
} from '../../objects.ts';
import { checkDnsEgress } from '../policies.ts';
import { checkBackends, dnsService } from '../service.ts';
import {
  addressAt,
  failsAt,
  failsOn,
  firstOf,
  nodeIp,
  nodePortAddress,
  type Request,
} from './request.ts';
import { declaredHosts, ownerOfHost, proxyOf } from './routing.ts';
import { desktopAddressOf } from '../../../../programs/docker-desktop/addresses.ts';
import { wildcardAddressOf } from '../../../../internet/wildcard-dns.ts';

/** An IP address, or why there is none. */
type Resolution = string | AddressDiagnosis;

export async function resolveHost(request: Request): Promise<Resolution> {
  const { host } = request.address;
  if (isIp(host)) return host;
  if (/(^|\.)localhost$/i.test(host)) return '127.0.0.1';
  const listed = request.network?.hosts.find(({ ip, names }) => isIp(ip) && names.includes(host));
  if (listed !== undefined) return listed.ip;
  const local = isDesktop(request.examination) ? desktopAddressOf(host) : undefined;
  if (local !== undefined) return local;
  return request.namespace === undefined
    ? resolveOnMachine(request)
    : resolveInPod(request, host.toLowerCase());
}

/** Returns the Service that a name such as `web`, `web.shop` or `web.shop.svc` may mean. */
function meantService({ examination, address }: Request): Service | undefined {
  const named = examination
    .once(allServices)
    .filter((one) => nameOf(one) === address.host.split('.')[0]);
  const [, namespace, suffix] = address.host.split('.');
  const isInternal =
    namespace === undefined ||
    [namespace, suffix].includes('svc') ||
    examination.cluster.find('Namespace', namespace);
  return isInternal
    ? (named.find(({ metadata }) => metadata.namespace === namespace) ?? named[0])
    : undefined;
}

function resolveOnMachine(request: Request): Resolution {
  const { host, port } = request.address;
  const wildcard = wildcardAddressOf(host.toLowerCase());
  if (wildcard !== undefined) return wildcard;
  for (const examination of request.clusters) {
    const inCluster = { ...request, examination, host };
    const owner = ownerOfHost(inCluster);
    if (owner !== undefined) {
      const proxy = proxyOf(owner, examination);
      const services = proxy ? servicesOf(proxy, examination) : [];
      const [external] = services
        .filter(({ spec }) => spec.ports?.some((one) => one.port === port))
        .flatMap(({ status }) => status?.loadBalancer?.ingress ?? []);
      return failsAt(
        owner,
        {
          is: 'hostNotInHostsFile',
          host,
          ip: external?.ip ?? (isDesktop(examination) ? '127.0.0.1' : nodeIp(examination, proxy)),
        },
        'cat /etc/hosts',
      );
    }
    const service = meantService(inCluster);
    if (service !== undefined)
      return {
        ...failsAt(service, { is: 'hostOnlyInCluster', host }, `nslookup ${nameOf(service)}`),
        instead: nodePortAddress(inCluster, service),
      };
  }
  const known = [
    ...(request.network?.hosts.flatMap(({ names }) => names) ?? []),
    ...request.clusters.flatMap(declaredHosts).map((one) => one.host),
  ].filter((name) => !name.startsWith('*'));
  const similar = nearMiss(host, known) ?? '';
  return (
    publicAddressOf(host.toLowerCase()) ?? {
      ...failsOn(request.machine, { is: 'hostUnknown', host, similar }, 'cat /etc/hosts'),
      instead: similar ? addressAt(request, similar, port) : undefined,
    }
  );
}

async function resolveInPod(request: Request, host: string): Promise<Resolution> {
  const { examination, pod, network, namespace } = request;
  const dns = examination.once(dnsService);
  if (dns === undefined) return { diagnosis: checkDnsService(examination)[0] };
  if (pod && network?.resolver.servers.includes(dns.spec.clusterIP ?? '') === false)
    return meantService(request) ? explainDnsPolicy(pod, host) : (publicAddressOf(host) ?? {});
  if (!selectedPods(dns, examination).some(isPodReady)) return explainNoEndpoint(request, dns);
  const [diagnosis] = pod ? checkDnsEgress(pod, examination) : [];
  if (diagnosis) return { diagnosis };
  const resolver = network?.resolver ?? {
    search: [`${namespace}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'],
    ndots: 5,
  };
  const zone = `.${resolver.search.find((one) => one.startsWith('svc.')) ?? 'svc.cluster.local'}`;
  for (const candidate of searchCandidates(host, resolver).filter((one) => one.endsWith(zone))) {
    const [space, name = '', ...endpoint] = candidate
      .slice(0, -zone.length)
      .split('.')
      .toReversed();
    const service = findService(examination, name, space);
    if (service !== undefined) return resolveService(request, service, endpoint.join('.'));
  }
  return explainUnknownName(request, host);
}

/** @param hostname the Pod's part of a name such as `db-0.db`, or empty. */
async function resolveService(
  request: Request,
  service: Service,
  hostname: string,
): Promise<Resolution> {
  const { clusterIP } = service.spec;
  if (!clusterIP) return {};
  if (clusterIP !== 'None' && hostname === '') return clusterIP;
  const ready = selectedPods(service, request.examination)
    .flatMap((pod) => backendOf(service, pod) ?? [])
    .filter(({ isReady }) => isReady);
  if (ready.length === 0 && service.spec.selector) return explainNoEndpoint(request, service);
  return ready.find((one) => hostname === '' || one.hostname === hostname)?.ip ?? {};
}

async function explainNoEndpoint(
  { examination }: Request,
  service: Service,
): Promise<AddressDiagnosis> {
  const found = await checkBackends(service, examination, []);
  return found.length > 0 ? firstOf(service, found) : failsAt(service, { is: 'noReadyEndpoint' });
}

function explainDnsPolicy(pod: Pod, host: string): AddressDiagnosis {
  const { dnsPolicy, hostNetwork } = pod.spec;
  const fix = hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst';
  if (dnsPolicy?.startsWith(fix)) return {};
  const setting = dnsPolicy === 'ClusterFirst' ? 'hostNetwork: true' : `dnsPolicy: ${dnsPolicy}`;
  const command = `kubectl get pod ${nameOf(pod)}${namespaceFlag(pod.metadata.namespace)} -o yaml | grep ' ${setting}'`;
  return failsAt(pod, { is: 'dnsPolicySkipsCluster', host, setting, fix }, command);
}

function explainUnknownName(request: Request, host: string): Resolution {
  const { examination, namespace = '', pod } = request;
  const corefile =
    examination.cluster.find<ConfigMap>('ConfigMap', 'coredns', 'kube-system')?.data?.[
      'Corefile'
    ] ?? '';
  const mayBeCustom =
    /\b(rewrite|template)\b/.test(corefile) || corefile.split(/\s+/).includes(host);
  if (mayBeCustom || /\.pod(\.|$)/.test(host)) return {};
  const command = 'kubectl get services -A';
  const service = meantService(request);
  if (service !== undefined)
    return failsAt(service, { is: 'hostInOtherNamespace', host, own: namespace }, command);
  const names = examination
    .once(allServices)
    .filter(({ metadata }) => metadata.namespace === namespace)
    .map(nameOf);
  const cause = {
    is: 'hostIsNoService',
    host,
    namespace,
    found: listOf(names.filter((one) => one !== 'kubernetes')),
  } as const;
  return (
    publicAddressOf(host) ??
    (pod
      ? failsAt(pod, cause, command)
      : { diagnosis: { cause, command, chain: [{ kind: 'Namespace', name: namespace }] } })
  );
}
