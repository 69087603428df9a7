/** Reads the references that the application view draws. */
import { required } from '../../api/kinds/pod/requirements.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Ingress, IngressBackend } from '../../api/types.gen.ts';
import type { BackendView, CardView } from '../views.ts';

type Routing = Pick<CardView, 'backends' | 'gateways' | 'needs'>;

/** Returns the references of an Ingress, a Gateway or a route. Other objects have none. */
export function routingOf(object: ApiObject): Routing {
  const { apiVersion, kind, metadata } = object;
  if (kind === 'Ingress' && apiVersion.startsWith('networking.k8s.io/'))
    return ingressRouting(object as Ingress);
  if (!apiVersion.startsWith('gateway.networking.k8s.io/') || !/^Gateway$|Route$/.test(kind))
    return {};
  return gatewayRouting(fieldOf(object, 'spec'), metadata.namespace ?? '');
}

function ingressRouting({ spec, metadata: { namespace = '' } }: Ingress): Routing {
  function backendOf(rule: string, { service }: IngressBackend = {}): BackendView[] {
    const port = service?.port?.name || service?.port?.number;
    return service ? [{ rule, namespace, name: service.name, ...(port ? { port } : {}) }] : [];
  }
  const ruled = (spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).flatMap(({ path = '/', backend }) => backendOf(host + path, backend)),
  );
  return {
    backends: [...ruled, ...backendOf('*', spec?.defaultBackend)],
    needs: (spec?.tls ?? []).flatMap(({ secretName: name }) => required('Secret', { name })),
  };
}

// The Gateway API's kinds are custom resources, so a user's definition may allow any value in a field.
const fieldOf = (value: unknown, name: string): unknown =>
  (value as Record<string, unknown> | undefined)?.[name];
const listOf = (value: unknown, name: string): unknown[] => [fieldOf(value, name) ?? []].flat();
const textOr = (value: unknown, fallback: string): string =>
  typeof value === 'string' ? value : fallback;

function weightOf(backend: unknown): number {
  const weight = fieldOf(backend, 'weight');
  return typeof weight === 'number' ? weight : 1;
}

function gatewayRouting(spec: unknown, namespace: string): Routing {
  const referencesIn = (
    parent: unknown,
    field: string,
    kind: string,
  ): Omit<BackendView, 'rule'>[] =>
    listOf(parent, field)
      .filter((each) => textOr(fieldOf(each, 'kind'), kind) === kind)
      .map((each) => {
        const port = fieldOf(each, 'port');
        const all = field === 'backendRefs' ? listOf(parent, field) : [];
        const total = all.reduce((sum: number, other) => sum + weightOf(other), 0);
        return {
          ...(all.length > 1 &&
            total > 0 && { percent: Math.round((100 * weightOf(each)) / total) }),
          name: textOr(fieldOf(each, 'name'), ''),
          namespace: textOr(fieldOf(each, 'namespace'), namespace),
          ...(typeof port === 'number' && { port }),
        };
      });
  const host = textOr(listOf(spec, 'hostnames')[0], '');
  return {
    gateways: referencesIn(spec, 'parentRefs', 'Gateway'),
    backends: listOf(spec, 'rules').flatMap((rule) => {
      const path = textOr(fieldOf(fieldOf(listOf(rule, 'matches')[0], 'path'), 'value'), '/');
      return referencesIn(rule, 'backendRefs', 'Service').map((each) => ({
        ...each,
        rule: host + path,
      }));
    }),
    needs: listOf(spec, 'listeners')
      .flatMap((listener) => referencesIn(fieldOf(listener, 'tls'), 'certificateRefs', 'Secret'))
      .flatMap((each) => (each.namespace === namespace ? required('Secret', each) : [])),
  };
}
