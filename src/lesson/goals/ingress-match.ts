/** Finds the Ingress whose rule a request matched, from a cluster's state. */
import type { Ingress, Pod } from '../../api/types.gen.ts';
import { annotationsOf } from '../../addons/ingress-nginx/annotations.ts';
import {
  type NginxLocation,
  type NginxServer,
  RouteBuilder,
  compareAge,
  usesRegex,
} from '../../addons/ingress-nginx/routes.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import {
  type IngressSource,
  isIngressController,
  isServedBy,
} from '../../trace/ingress-controller.ts';

interface HostAndPath {
  readonly host: string;
  readonly path: string;
}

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

function matches({ path: rule, isExact }: NginxLocation, path: string, isRegExp: boolean): boolean {
  if (!isRegExp) return isExact ? path === rule : path.startsWith(rule);
  try {
    return linearRegExp(`^${rule}`, 'i').test(path);
  } catch {
    // nginx does not load an invalid pattern either.
    return false;
  }
}
