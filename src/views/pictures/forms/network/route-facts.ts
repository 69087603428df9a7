/** Reads Ingresses and HTTPRoutes in one shape, and the latest request that their proxy received. */
import type { Route } from '../../../../addons/gateway/api/types.ts';
import { gatewayLabel } from '../../../../addons/gateway/provisioner.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type { Ingress, Pod, Service } from '../../../../api/types.gen.ts';
import { isHttpRequest } from '../../../../host/net/http.ts';
import type { ChosenRoute } from '../../../../images/nginx/route-report.ts';
import { isIngressController } from '../../../../trace/ingress-controller.ts';
import { statusOf } from '../../../diagrams/request-path/result.ts';
import { httpRequestOf } from '../../../diagrams/request-path/tracker.ts';
import type { FormContext } from '../../form.ts';
import { allOf, namedOf, requestsOfStep } from './shared.ts';

export interface RouteRule {
  readonly host: string;
  readonly path: string;
  readonly serviceName: string | undefined;
  readonly service: Service | undefined;
  /** Set if the rule has several backends. */
  readonly weight?: number | undefined;
}

export interface RouteFacts {
  readonly object: ApiObject;
  readonly rules: readonly RouteRule[];
  /** Whether the proxy uses it. Undefined while no controller has decided. */
  readonly isUsed: boolean | undefined;
  /** The reason of a condition that is false. */
  readonly reason?: string | undefined;
}

export interface ProxiedRequest {
  readonly at: number;
  readonly host: string;
  readonly path: string;
  readonly isEncrypted: boolean;
  readonly status: number | undefined;
  /** The rule that the proxy chose. */
  readonly route: ChosenRoute | undefined;
  /** The path of the plain HTTP request that the proxy sent on. */
  readonly forwardedPath: string | undefined;
}

export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
}

export const controllerOf = (context: FormContext): Pod | undefined =>
  allOf<Pod>('Pod', context).find(
    (pod) =>
      isIngressController(pod) &&
      pod.metadata.labels?.['app.kubernetes.io/component'] === 'controller',
  );

function ingressFacts(ingress: Ingress, context: FormContext): RouteFacts {
  const { cluster, verdicts } = context.observer;
  const controller = controllerOf(context);
  const rules = (ingress.spec.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? []).map(({ path = '/', backend }) => ({
      host,
      path,
      serviceName: backend.service?.name,
      service: cluster.find<Service>(
        'Service',
        backend.service?.name ?? '',
        ingress.metadata.namespace,
      ),
    })),
  );
  const reported = verdicts.get(ingress.metadata.uid);
  const isUsed = controller && reported?.[`servedBy ${controller.metadata.name}`];
  return { object: ingress, rules, isUsed };
}

function httpRouteFacts(route: Route, { observer: { cluster } }: FormContext): RouteFacts {
  const { hostnames: [host = '*'] = [], rules = [] } = route.spec;
  const parents = (route.status?.parents ?? []) as readonly { conditions?: Condition[] }[];
  const conditions = parents.flatMap((parent) => parent.conditions ?? []);
  const accepted = conditions.find(({ type }) => type === 'Accepted');
  return {
    object: route,
    isUsed: accepted && accepted.status === 'True',
    reason: conditions.find(({ status }) => status === 'False')?.reason,
    rules: rules.flatMap(({ matches, backendRefs = [] }) =>
      backendRefs.map(({ name, namespace = route.metadata.namespace, weight }) => ({
        host,
        path: matches[0]?.path.value ?? '/',
        serviceName: name,
        service: cluster.find<Service>('Service', name, namespace),
        weight: backendRefs.length > 1 ? weight : undefined,
      })),
    ),
  };
}

/** Returns the routes that the subject names, and those that lead to one of its Services. */
export function routesOf(context: FormContext): RouteFacts[] {
  const services = namedOf<Service>('Service', context);
  return [
    ...allOf<Ingress>('Ingress', context).map((each) => ingressFacts(each, context)),
    ...allOf<Route>('HTTPRoute', context).map((each) => httpRouteFacts(each, context)),
  ].filter(
    ({ object, rules }) =>
      context.objects.includes(object) ||
      rules.some(({ service }) => service && services.includes(service)),
  );
}

const isProxy = (pod: Pod | undefined): boolean =>
  pod !== undefined && (isIngressController(pod) || !!pod.metadata.labels?.[gatewayLabel]);

export function latestProxied(context: FormContext): ProxiedRequest | undefined {
  const request = requestsOfStep(context).findLast(
    ({ call }) => isProxy(call?.arrival?.pod) && call?.reply && httpRequestOf(call.message),
  );
  const call = request?.call;
  if (!request || !call) return undefined;
  const { path = '/', headers } = httpRequestOf(call.message) ?? {};
  const forwarded = call.upstream.at(-1)?.call?.message;
  return {
    at: call.at,
    path,
    host: (headers?.['host'] ?? '').replace(/:\d+$/, ''),
    isEncrypted: !isHttpRequest(call.message),
    status: statusOf(call),
    route: call.route,
    forwardedPath: isHttpRequest(forwarded) ? forwarded.path : undefined,
  };
}
