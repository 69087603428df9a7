/** Turns Ingresses into Traefik's routers. Upstream: pkg/provider/kubernetes/ingress. */
import type { Ingress, IngressClass, IngressServiceBackend } from '../../api/types.gen.ts';
import type { Endpoint } from '../../host/net/socket.ts';
import { matchesHost } from '../../images/nginx/server.ts';
import type { InformerFactory } from '../../k8s/client/index.ts';
import { traefikAnnotations } from './settings.ts';
import { ownAnnotations } from '../annotation-notes.ts';

export interface Router {
  /** Empty for all hosts. */
  readonly host: string;
  readonly path: string;
  readonly isExact: boolean;
  readonly priority: number;
  /** Undefined for all except Traefik's own. */
  readonly entryPoints: readonly string[] | undefined;
  readonly isTls: boolean;
  readonly servers: readonly Endpoint[];
  readonly service: { readonly namespace: string; readonly name: string };
}

/** Whether Traefik serves an Ingress. It also serves those without a class. */
export function isOwnIngress(
  { metadata, spec }: Ingress,
  classNamed: (name: string) => IngressClass | undefined,
): boolean {
  if (spec.ingressClassName === undefined)
    return (metadata.annotations?.['kubernetes.io/ingress.class'] ?? 'traefik') === 'traefik';
  return classNamed(spec.ingressClassName)?.spec?.controller === 'traefik.io/ingress-controller';
}

/** Returns a router for each path, or the error for which the path has none. */
export function routersOf(ingress: Ingress, informers: InformerFactory): (Router | string)[] {
  const { name, namespace = '' } = ingress.metadata;
  const { rules = [], defaultBackend } = ingress.spec;
  const annotations = ownAnnotations(ingress, traefikAnnotations);
  const entryPoints = annotations.get('router.entrypoints')?.split(/, */);
  const isTls = annotations.get('router.tls') === 'true';
  const paths = rules.flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(({ path = '', pathType, backend }) => {
      const isExact = pathType === 'Exact';
      // By default, the router with the longest rule wins.
      const rule = `${host && `Host("${host}") && `}Path${isExact ? '' : 'Prefix'}("${path}")`;
      return {
        host,
        path,
        isExact,
        backend,
        priority: Number(annotations.get('router.priority')) || rule.length,
      };
    }),
  );
  if (defaultBackend)
    paths.push({
      host: '',
      path: '/',
      isExact: false,
      backend: defaultBackend,
      priority: -(2 ** 31),
    });
  return paths.map(({ backend: { service }, ...match }) => {
    const servers = service
      ? serversOf(informers, namespace, service)
      : 'resource backends are not supported';
    return typeof servers === 'string'
      ? `Cannot create service error="${servers}" ingress=${name} namespace=${namespace} serviceName=${service?.name ?? ''}`
      : {
          ...match,
          entryPoints,
          isTls,
          servers,
          service: { namespace, name: service?.name ?? '' },
        };
  });
}

function serversOf(
  informers: InformerFactory,
  namespace: string,
  { name, port }: IngressServiceBackend,
): Endpoint[] | string {
  const spec = informers.of('Service').store.get(`${namespace}/${name}`)?.spec;
  if (spec === undefined) return 'service not found';
  if (spec.type === 'ExternalName')
    return `externalName services not allowed: ${namespace}/${name}`;
  const found = spec.ports?.find((one) =>
    port?.name ? one.name === port.name : one.port === port?.number,
  );
  if (found === undefined) return 'service port not found';
  return informers
    .of('EndpointSlice')
    .store.list()
    .filter(
      ({ metadata }) =>
        metadata.namespace === namespace &&
        metadata.labels?.['kubernetes.io/service-name'] === name,
    )
    .flatMap(({ ports, endpoints }) => {
      const target = ports?.find((one) => (one.name ?? '') === (found.name ?? ''))?.port;
      if (target === undefined) return [];
      const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
      return ready.flatMap(({ addresses }) => addresses.map((ip) => ({ ip, port: target })));
    });
}

/** @param isStrict whether a prefix ends at a slash, as Kubernetes specifies. By default it does not. */
export function matches(router: Router, host: string, path: string, isStrict: boolean): boolean {
  if (router.host !== '' && !matchesHost(router.host, host)) return false;
  if (router.isExact) return path === router.path;
  return isStrict
    ? `${path}/`.startsWith(router.path.replace(/\/?$/, '/'))
    : path.startsWith(router.path);
}
