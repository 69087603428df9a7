/** Finds the Ingress whose rule a request matched, from a cluster's state. */
import type { Ingress, IngressClass, Pod } from '../../api/types.gen.ts';
import { annotationsOf } from '../../addons/ingress-nginx/annotations.ts';
import {
  type NginxLocation,
  type NginxServer,
  RouteBuilder,
  compareAge,
  usesRegex,
} from '../../addons/ingress-nginx/routes.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';

/** The Ingresses and IngressClasses of a cluster. */
type IngressSource = Pick<ClusterState, 'of' | 'find'>;

interface HostAndPath {
  readonly host: string;
  readonly path: string;
}

export const isIngressController = ({ metadata }: Pod): boolean =>
  metadata.labels?.['app.kubernetes.io/name'] === 'ingress-nginx';

/** Returns undefined if the receiver is no ingress-nginx controller, or if no rule of its class matches. */
export const matchIngress = (
  cluster: IngressSource,
  receiver: Pod,
  request: HostAndPath,
): Ingress | undefined =>
  isIngressController(receiver)
    ? matchLocation(cluster, receiver, request)?.owner?.ingress
    : undefined;

/** Returns the controller's location for a request, if it leads to a Service. */
export function matchLocation(
  cluster: IngressSource,
  receiver: Pod,
  request: HostAndPath,
): NginxLocation | undefined {
  const served = [...cluster.of<Ingress>('Ingress').values()].filter((ingress) =>
    isServedBy(receiver, ingress, cluster),
  );
  return findLocation(nginxServersOf(served), request);
}

/** Returns the servers that ingress-nginx configures for some Ingresses, without endpoints. */
export const nginxServersOf = (ingresses: readonly Ingress[]): NginxServer[] =>
  new RouteBuilder({
    ingresses: ingresses
      .toSorted(compareAge)
      .map((ingress) => ({ ingress, settings: Object.fromEntries(annotationsOf(ingress)) })),
    defaultBackend: '',
    service: () => undefined,
    slices: () => [],
    warn: () => undefined,
  }).build();

/** Returns the location that nginx chooses for a request, if it leads to a Service. */
export function findLocation(
  servers: readonly NginxServer[],
  { host, path }: HostAndPath,
): NginxLocation | undefined {
  const { locations = [] } =
    [host, host.replace(/^[^.]+/, '*'), '_']
      .map((name) => servers.find((server) => [server.host, ...server.aliases].includes(name)))
      .find((server) => server !== undefined) ?? {};
  // They are sorted by length, the longest first. An exact path wins over a prefix.
  const hasPatterns = locations.some(usesRegex);
  const matching = locations.filter((location) => matches(location, path, hasPatterns));
  const found = (hasPatterns ? undefined : matching.find(({ isExact }) => isExact)) ?? matching[0];
  return found?.serviceName ? found : undefined;
}

export function isServedBy(
  controller: Pod,
  { metadata, spec }: Ingress,
  cluster: IngressSource,
): boolean {
  const args = controller.spec.containers.flatMap((container) => container.args ?? []);
  const flag = (name: string): string | undefined =>
    args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
  const annotated = metadata.annotations?.['kubernetes.io/ingress.class'];
  if (spec.ingressClassName === undefined)
    return annotated === undefined
      ? flag('watch-ingress-without-class') === 'true'
      : annotated === (flag('ingress-class') ?? 'nginx');
  const found = cluster.find<IngressClass>('IngressClass', spec.ingressClassName);
  return found?.spec?.controller === (flag('controller-class') ?? 'k8s.io/ingress-nginx');
}

function matches({ path: rule, isExact }: NginxLocation, path: string, isRegExp: boolean): boolean {
  if (!isRegExp) return isExact ? path === rule : path.startsWith(rule);
  try {
    return linearRegExp(`^${rule}`, 'i').test(path);
  } catch {
    // nginx does not load an invalid pattern either.
    return false;
  }
}
