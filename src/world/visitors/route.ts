/** Finds the address of the visitors' target among a cluster's stored objects. */
import { isOwnIngress } from '../../addons/traefik/routers.ts';
import type { ApiObject } from '../../api/object.ts';
import type {
  ConfigMap,
  Deployment,
  Ingress,
  IngressClass,
  Pod,
  Service,
} from '../../api/types.gen.ts';
import type { StoredValue } from '../../k8s/apiserver/stored.ts';
import { prefixEnd } from '../../k8s/etcd/index.ts';
import type { Store } from '../../k8s/etcd/store.ts';
import type { VisitorTarget } from '../../lib/traffic/visitors.ts';
import { isIngressController, isServedBy, isTraefik } from '../../trace/ingress-controller.ts';
import type { ServiceLookup } from './name-cache.ts';

export interface VisitorRoute {
  readonly scheme: 'http' | 'https';
  /** The Host header. */
  readonly authority: string;
  /** The IP address to connect to, or the name that `dns` resolves. */
  readonly host: string;
  readonly port: number;
  readonly paths: readonly string[];
  readonly dns?: ServiceLookup;
}

const get = <T extends ApiObject>(store: Store, key: string): T | undefined =>
  (store.get(`/registry/${key}`)?.value as StoredValue | undefined)?.object as T | undefined;

function list<T extends ApiObject>(store: Store, folder: string): T[] {
  const key = `/registry/${folder}/`;
  const { kvs } = store.range({ key, end: prefixEnd(key) });
  return kvs.flatMap(({ value }) => ((value as StoredValue).object as T | undefined) ?? []);
}

/** Returns undefined if the target does not exist, or if an Ingress has no controller. */
export const findVisitorRoute = (store: Store, to: VisitorTarget): VisitorRoute | undefined =>
  to.kind === 'Service' ? serviceRoute(store, to) : ingressRoute(store, to);

function serviceRoute(store: Store, to: VisitorTarget): VisitorRoute | undefined {
  const service = get<Service>(store, `services/specs/${to.namespace}/${to.name}`);
  if (service === undefined) return undefined;
  const { ports = [], clusterIP } = service.spec ?? {};
  const chosen =
    to.port === undefined
      ? (ports.find(({ protocol }) => protocol === 'TCP') ?? ports[0])
      : ports.find(({ port }) => port === to.port);
  // Nothing translates the port of a headless Service.
  const direct =
    clusterIP === 'None' && typeof chosen?.targetPort === 'number' ? chosen.targetPort : undefined;
  const port = to.port ?? direct ?? chosen?.port ?? 80;
  const isTls = port === 443 || (chosen?.appProtocol ?? chosen?.name) === 'https';
  const host = `${to.name}.${to.namespace}.svc.${clusterDomain(store)}`;
  const server = get<Service>(store, 'services/specs/kube-system/kube-dns')?.spec?.clusterIP;
  return {
    scheme: isTls ? 'https' : 'http',
    authority: to.host ?? (port === (isTls ? 443 : 80) ? host : `${host}:${port}`),
    host,
    port,
    paths: to.paths ?? ['/'],
    dns: { server, uid: service.metadata.uid },
  };
}

function clusterDomain(store: Store): string {
  const config = get<ConfigMap>(store, 'configmaps/kube-system/kubelet-config');
  return /^clusterDomain: ([\w.-]+)/m.exec(config?.data?.['kubelet'] ?? '')?.[1] ?? 'cluster.local';
}

function ingressRoute(store: Store, to: VisitorTarget): VisitorRoute | undefined {
  const ingress = get<Ingress>(store, `ingress/${to.namespace}/${to.name}`);
  const controller = ingress && findController(store, ingress);
  if (ingress === undefined || controller === undefined) return undefined;
  const { rules = [], tls = [] } = ingress.spec;
  const rule = rules.find(({ host }) => host === to.host) ?? rules[0];
  const name = to.host ?? rule?.host?.replace('*', 'www');
  const names = [name, name?.replace(/^[^.]+/, '*')];
  const hasTls = tls.some(({ hosts }) => hosts?.some((host) => names.includes(host)) ?? true);
  const isTls = to.port === undefined ? hasTls : to.port === 443;
  const address = controllerAddress(store, controller, to.port ?? (isTls ? 443 : 80));
  // A regular expression is requested by its literal start.
  const paths = rule?.http?.paths.map(
    ({ path = '' }) => path.replace(/(\.[*+]|[([*?$\\|]).*/, '') || '/',
  );
  return (
    address && {
      scheme: isTls ? 'https' : 'http',
      authority: name ?? address.host,
      ...address,
      paths: to.paths ?? paths ?? ['/'],
    }
  );
}

/** Returns the Pod template of an Ingress's controller, or else of another one, which answers 404. */
function findController(store: Store, ingress: Ingress): Pod | undefined {
  const controllers = ['deployments', 'daemonsets']
    .flatMap((folder) => list<Deployment>(store, folder))
    .map(
      ({ metadata: { namespace }, spec: { template } }) =>
        ({
          metadata: { namespace, labels: template.metadata?.labels },
          spec: template.spec,
        }) as Pod,
    )
    .filter((pod) => isIngressController(pod) || isTraefik(pod));
  const find = <T extends ApiObject>(_kind: string, name: string) =>
    get<T>(store, `ingressclasses/${name}`);
  const serves = (pod: Pod): boolean =>
    isTraefik(pod)
      ? isOwnIngress(ingress, (name) => find<IngressClass>('IngressClass', name))
      : isServedBy(pod, ingress, { find });
  return controllers.find(serves) ?? controllers[0];
}

/** Returns the address of a controller's Service or, if it uses its node's ports, of a Pod's node. */
function controllerAddress(
  store: Store,
  controller: Pod,
  port: number,
): Pick<VisitorRoute, 'host' | 'port'> | undefined {
  const { namespace, labels = {} } = controller.metadata;
  for (const { spec } of list<Service>(store, `services/specs/${namespace}`)) {
    const { selector, clusterIP = 'None', ports = [] } = spec ?? {};
    if (selector === undefined || clusterIP === 'None' || !hasLabels(controller, selector))
      continue;
    const found =
      ports.find((one) => one.port === port && one.targetPort !== 'webhook') ??
      ports.find(({ name = '' }) => portNames[port]?.includes(name));
    if (found !== undefined) return { host: clusterIP, port: found.port };
  }
  const { hostNetwork, containers } = controller.spec;
  if (
    !hostNetwork &&
    !containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort === port))
  )
    return undefined;
  const host = list<Pod>(store, `pods/${namespace}`).find(
    (pod) =>
      hasLabels(pod, labels) &&
      pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'),
  )?.status?.hostIP;
  return host === undefined ? undefined : { host, port };
}

const portNames: Readonly<Record<number, readonly string[]>> = {
  80: ['http', 'web'],
  443: ['https', 'websecure'],
};

const hasLabels = ({ metadata }: Pod, labels: Readonly<Record<string, string>>): boolean =>
  Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value);
