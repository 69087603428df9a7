/** Computes the status of each object in the graph. Upstream: internal/controller/status. */
import type { ApiObject } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import type { GatewayNode, Graph } from './graph.ts';
import type { Fields } from './provisioner.ts';
import { type ClusterObjects, type Condition, lastOfEachType, unmet } from './references.ts';
import { minorIn } from './releases.ts';

export interface StatusUpdate {
  readonly object: ApiObject;
  /** Its conditions have no `lastTransitionTime` yet. */
  readonly status: Fields;
  /** The message of the most important condition. */
  readonly summary: string;
}

export interface StatusContext {
  readonly cluster: ClusterObjects;
  readonly controllerName: string;
  readonly version: string;
  reloadError(proxy: string): string | undefined;
}

/** Returns a condition's message as a release words it. Since 2.3, the common ones start with an article. */
const wordedFor = (version: string, message: string): string =>
  minorIn(version) < 3
    ? message
    : message
        .replace(/^The route /, 'Route ')
        .replace(/^(Gateway(Class)?|Listener|Route|ParametersRef) /, 'The $&');

const conditionsOf = (
  { version }: StatusContext,
  { metadata }: ApiObject,
  all: readonly Condition[],
) =>
  lastOfEachType(all).map((one) => ({
    ...one,
    message: wordedFor(version, one.message),
    observedGeneration: metadata.generation,
  }));

function summaryOf(all: readonly Condition[]): string {
  const conditions = lastOfEachType(all);
  return (conditions.find(({ status }) => status === 'False') ?? conditions[0])?.message ?? '';
}

export function statusUpdates(graph: Graph, context: StatusContext): StatusUpdate[] {
  const { controllerName } = context;
  const classes = [...graph.classes].map(([object, conditions]) => ({
    object,
    status: { conditions: conditionsOf(context, object, conditions) },
    summary: summaryOf(conditions),
  }));
  const routes = [...graph.routes].map(([{ source: object, conditions }, parents]) => {
    const own = parents.map(({ ref, gateway: { source, listeners }, problem }) => {
      const { group, kind, name } = ref;
      const only = listeners.length === 1 && ref.port === undefined ? listeners[0] : undefined;
      const sectionName = ref.sectionName ?? only?.source.name;
      return {
        conditions: conditionsOf(context, object, problem ? [...conditions, problem] : conditions),
        controllerName,
        parentRef: { group, kind, name, namespace: source.metadata.namespace, sectionName },
      };
    });
    const others = object.status?.parents.filter((one) => one.controllerName !== controllerName);
    const summary = summaryOf(own.flatMap((one) => one.conditions));
    return { object, status: { parents: [...own, ...(others ?? [])] }, summary };
  });
  return [...classes, ...graph.gateways.map((one) => gatewayUpdate(one, context)), ...routes];
}

function gatewayUpdate(gateway: GatewayNode, context: StatusContext): StatusUpdate {
  const { source: object, proxyName, isValid } = gateway;
  const key = `${object.metadata.namespace}/${proxyName}`;
  const error = context.reloadError(key);
  const failure = (kind: string) => {
    const message = `The ${kind} is not programmed due to a failure to reload nginx with the configuration: ${error}`;
    return error === undefined ? [] : [unmet('Programmed', 'Invalid', message)];
  };
  const asked = object.spec.addresses?.map(({ value }) => value ?? '') ?? [];
  const conditions = [...gateway.conditions, ...failure('Gateway')];
  if (isValid && asked.includes('')) {
    const message =
      'Dynamically assigned addresses for the Gateway addresses field are not supported, value must be specified';
    conditions.push(unmet('Programmed', 'AddressNotAssigned', message));
  }
  const service = isValid ? context.cluster.get<Service>('Service', key) : undefined;
  const addresses = service && [...addressesOf(service), ...asked].filter(Boolean);
  const listeners = gateway.listeners.map((one) => ({
    attachedRoutes: one.routes.size,
    conditions: conditionsOf(context, object, [...one.conditions, ...failure('Listener')]),
    name: one.source.name,
    supportedKinds: one.supportedKinds,
  }));
  const status = {
    addresses: addresses?.length ? addresses.map(addressOf) : undefined,
    conditions: conditionsOf(context, object, conditions),
    listeners: isValid ? listeners : undefined,
  };
  return { object, status, summary: summaryOf(conditions) };
}

const addressOf = (value: string) => ({
  type: /^[\d.]+$/.test(value) ? 'IPAddress' : 'Hostname',
  value,
});

/** Returns the addresses of a load balancer, or the ClusterIP of any other Service. */
const addressesOf = ({ spec, status }: Service): string[] =>
  spec?.type === 'LoadBalancer'
    ? (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? '')
    : [spec?.clusterIP ?? ''];
