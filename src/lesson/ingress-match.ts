/** Finds the Ingress whose rule a request matched, from a cluster's state. */
import type { Ingress, IngressClass, Pod } from '../api/types.gen.ts';
import {
  usesRegex,
  type NginxLocation,
  getBackendServers,
} from '../addons/ingress-nginx/routes.ts';
import { linearRegExp } from '../kernel/regexp/linear.ts';
import type { ClusterState } from '../trace/cluster-state.ts';

/** Returns undefined if the receiver is no ingress-nginx controller, or if no rule of its class matches. */
export function matchIngress(
  cluster: ClusterState,
  receiver: Pod,
  { host, path }: { readonly host: string; readonly path: string },
): Ingress | undefined {
  if (receiver.metadata.labels?.['app.kubernetes.io/name'] !== 'ingress-nginx') return undefined;
  const servers = getBackendServers({
    ingresses: [...cluster.of<Ingress>('Ingress').values()].filter((ingress) =>
      isServedBy(receiver, ingress, cluster),
    ),
    service: () => undefined,
    slices: () => [],
    certificate: () => undefined,
  });
  const { locations = [] } =
    [host, host.replace(/^[^.]+/, '*'), '_']
      .map((name) => servers.find((server) => server.host === name))
      .find((server) => server !== undefined) ?? {};
  // They are sorted by length, the longest first.
  const hasPatterns = locations.some(usesRegex);
  return locations.find((location) => matches(location, path, hasPatterns))?.ingress;
}

function isServedBy(controller: Pod, { metadata, spec }: Ingress, cluster: ClusterState): boolean {
  const args = controller.spec.containers.flatMap((container) => container.args ?? []);
  const flag = (name: string): string | undefined =>
    args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
  const annotated = metadata.annotations?.['kubernetes.io/ingress.class'];
  if (annotated !== undefined) return annotated === (flag('ingress-class') ?? 'nginx');
  if (spec.ingressClassName === undefined) return flag('watch-ingress-without-class') === 'true';
  const found = cluster.find<IngressClass>('IngressClass', spec.ingressClassName);
  return found?.spec?.controller === (flag('controller-class') ?? 'k8s.io/ingress-nginx');
}

function matches(
  { path: rule, pathType }: NginxLocation,
  path: string,
  isRegExp: boolean,
): boolean {
  if (!isRegExp) return pathType === 'Exact' ? path === rule : path.startsWith(rule);
  try {
    return linearRegExp(`^${rule}`, 'i').test(path);
  } catch {
    // nginx does not load an invalid pattern either.
    return false;
  }
}
