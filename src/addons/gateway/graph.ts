/**
 * Connects the controller's class, its Gateways and their routes. Upstream:
 * internal/controller/state/graph/graph.go, gatewayclass.go, gateway.go, route_common.go.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import { selectorMatches } from '../../k8s/client/label-selector.ts';
import { gatewayGroup } from './api/schema.ts';
import type {
  Gateway,
  GatewayClass,
  ObjectReference,
  ParentReference,
  Route,
} from './api/types.ts';
import { type ListenerNode, buildListener } from './listeners.ts';
import {
  type ClusterObjects,
  type Condition,
  met,
  targetKey,
  unmet,
  unsupportedValue,
} from './references.ts';
import { minorIn, newestFabric, supportedApiOf } from './releases.ts';
import { type RouteNode, buildRoute } from './rules.ts';

export interface GatewayNode {
  readonly source: Gateway;
  /** The name of its Deployment, Service and ServiceAccount. */
  readonly proxyName: string;
  readonly isValid: boolean;
  readonly conditions: readonly Condition[];
  readonly listeners: readonly ListenerNode[];
  /** The NginxProxy objects with its settings: its class's, then its own. */
  readonly parameters: readonly ApiObject[];
}

export interface ParentNode {
  readonly ref: ParentReference;
  readonly gateway: GatewayNode;
  /** The reason why the route is not accepted by this parent. */
  readonly problem: Condition | undefined;
}

export interface Graph {
  /** The conditions of the classes that name this controller. */
  readonly classes: ReadonlyMap<GatewayClass, readonly Condition[]>;
  readonly gateways: readonly GatewayNode[];
  /** The routes that name one of these Gateways. */
  readonly routes: ReadonlyMap<RouteNode, readonly ParentNode[]>;
}

export interface ControllerIdentity {
  readonly className: string;
  readonly controllerName: string;
  readonly version: string;
}

export function buildGraph(
  cluster: ClusterObjects,
  { className, controllerName, version }: ControllerIdentity,
): Graph {
  const named = cluster.get<GatewayClass>('GatewayClass', className);
  if (named !== undefined && named.spec.controllerName !== controllerName)
    return { classes: new Map(), gateways: [], routes: new Map() };
  const classes = cluster
    .list<GatewayClass>('GatewayClass')
    .filter(({ spec }) => spec.controllerName === controllerName)
    .map(
      (one) =>
        [
          one,
          one === named ? classConditions(cluster, one, supportedApiOf(version)) : [classConflict],
        ] as const,
    );
  const gateways = cluster
    .list<Gateway>('Gateway')
    .filter(({ spec }) => spec.gatewayClassName === className)
    .map((one) => buildGateway(cluster, one, named));
  const routes = new Map<RouteNode, ParentNode[]>();
  for (const source of ['HTTPRoute', 'GRPCRoute'].flatMap((kind) => cluster.list<Route>(kind))) {
    const route = buildRoute(cluster, source);
    const parents = (source.spec.parentRefs ?? []).flatMap((ref) => {
      const gateway = gateways.find((one) => keyOf(one.source) === targetKey(source, ref));
      if (gateway === undefined || ref.kind !== 'Gateway' || ref.group !== gatewayGroup) return [];
      return { ref, gateway, problem: attach(cluster, route, ref, gateway) };
    });
    if (parents.length > 0) routes.set(route, parents);
  }
  return { classes: new Map(classes), gateways, routes };
}

/** Builds the graph that a class's controller would, from lists of a cluster's objects. */
export function graphOfClass(list: ClusterObjects['list'], className: string): Graph {
  const get = <T extends ApiObject>(kind: string, key: string): T | undefined =>
    list<T>(kind).find((one) => keyOf(one) === key);
  const controllerName = get<GatewayClass>('GatewayClass', className)?.spec.controllerName ?? '';
  return buildGraph({ list, get }, { className, controllerName, version: newestFabric });
}

const classConflict = unmet(
  'Accepted',
  'GatewayClassConflict',
  'The resource is ignored due to a conflicting GatewayClass resource',
);

function classConditions(cluster: ClusterObjects, source: GatewayClass, supported: string) {
  const definition = cluster.get('CustomResourceDefinition', `gateways.${gatewayGroup}`);
  const version = definition?.metadata.annotations?.[`${gatewayGroup}/bundle-version`] ?? '';
  const advice = `Gateway API CRD versions are not recommended. Recommended version is ${supported}`;
  return [
    met('Accepted', 'GatewayClass is accepted'),
    minorIn(version) === minorIn(supported)
      ? met('SupportedVersion', 'Gateway API CRD versions are supported')
      : unmet('SupportedVersion', 'UnsupportedVersion', advice),
    ...parameterConditions(cluster, source, source.spec.parametersRef),
  ];
}

const findParameters = (cluster: ClusterObjects, from: ApiObject, ref?: ObjectReference) =>
  ref?.kind === 'NginxProxy' ? cluster.get('NginxProxy', targetKey(from, ref)) : undefined;

function parameterConditions(
  cluster: ClusterObjects,
  from: ApiObject,
  ref: ObjectReference | undefined,
): Condition[] {
  if (ref === undefined) return [];
  if (findParameters(cluster, from, ref) !== undefined)
    return [met('ResolvedRefs', 'ParametersRef resource is resolved')];
  const path = `spec.${from.kind === 'Gateway' ? 'infrastructure.' : ''}parametersRef`;
  const isMissing = ref.kind === 'NginxProxy';
  const error = isMissing
    ? `${path}.name: Not found: "${ref.name}"`
    : unsupportedValue(`${path}.kind`, ref.kind, ['NginxProxy']);
  const message = `${from.kind} is accepted, but ParametersRef is ignored due to an error: ${error}`;
  return [
    isMissing
      ? unmet('ResolvedRefs', 'ParametersRefNotFound', 'ParametersRef resource could not be found')
      : unmet('ResolvedRefs', 'ParametersRefInvalid', error),
    met('Accepted', message, 'InvalidParameters'),
  ];
}

const rejection = (reason: string, message: string): Condition[] => [
  unmet('Accepted', reason, message),
  unmet('Programmed', 'Invalid', message),
];

function buildGateway(
  cluster: ClusterObjects,
  source: Gateway,
  gatewayClass: GatewayClass | undefined,
): GatewayNode {
  const { spec, metadata } = source;
  const proxyName = `${metadata.name}-${spec.gatewayClassName}`;
  const invalid = { source, proxyName, isValid: false, listeners: [], parameters: [] };
  if (gatewayClass === undefined)
    return { ...invalid, conditions: rejection('Invalid', "GatewayClass doesn't exist") };
  if (spec.addresses?.some(({ type }) => type !== 'IPAddress') === true) {
    const message = 'Only AddressType IPAddress is supported';
    return { ...invalid, conditions: [unmet('Accepted', 'UnsupportedAddress', message)] };
  }
  const ref = spec.infrastructure?.parametersRef;
  const listeners = spec.listeners.map((one) => buildListener(cluster, source, one));
  const conditions = [
    met('Accepted', 'Gateway is accepted'),
    met('Programmed', 'Gateway is programmed'),
    ...parameterConditions(cluster, source, ref),
  ];
  if (!listeners.some(({ isValid }) => isValid))
    conditions.push(...rejection('ListenersNotValid', 'Gateway has no valid listeners'));
  else if (!listeners.every(({ isValid }) => isValid))
    conditions.push(
      met('Accepted', 'Gateway has at least one valid listener', 'ListenersNotValid'),
    );
  const parameters = [
    findParameters(cluster, gatewayClass, gatewayClass.spec.parametersRef),
    findParameters(cluster, source, ref),
  ].flatMap((one) => one ?? []);
  return { source, proxyName, isValid: true, conditions, listeners, parameters };
}

/** Adds a route to the listeners that a reference selects. Returns a condition if none serves it. */
// oxlint-disable-next-line max-params -- a reference, and the objects at its two ends
function attach(
  cluster: ClusterObjects,
  route: RouteNode,
  { sectionName, port }: ParentReference,
  gateway: GatewayNode,
): Condition | undefined {
  const refuse = (reason: string, message: string) => unmet('Accepted', reason, message);
  const invalidListener = refuse('InvalidListener', 'Listener is invalid for this parent ref');
  if (!gateway.isValid) return refuse('InvalidGateway', 'Gateway is invalid');
  const selected = gateway.listeners.filter(
    ({ source }) =>
      (sectionName ?? source.name) === source.name && (port ?? source.port) === source.port,
  );
  if (selected.length === 0)
    return refuse('NoMatchingParent', 'Listener is not found for this parent ref');
  const attachable = selected.filter(({ isAttachable }) => isAttachable);
  if (attachable.length === 0) return invalidListener;
  const { kind, metadata, spec } = route.source;
  const allowing = attachable.filter(({ source, supportedKinds }) => {
    const { from, selector } = source.allowedRoutes.namespaces;
    if (!supportedKinds.some((one) => one.kind === kind)) return false;
    if (from === 'Same') return metadata.namespace === gateway.source.metadata.namespace;
    const labels = cluster.get('Namespace', metadata.namespace ?? '')?.metadata.labels;
    return from === 'All' || selectorMatches(selector)(labels);
  });
  if (allowing.length === 0)
    return refuse('NotAllowedByListeners', 'Route is not allowed by any listener');
  const hostsAt = ({ source }: ListenerNode) => sharedHostnames(source.hostname, spec.hostnames);
  const attached = allowing.filter((listener) => hostsAt(listener).length > 0);
  for (const listener of attached) listener.routes.set(route, hostsAt(listener));
  if (attached.length > 0)
    return attached.some(({ isValid }) => isValid) ? undefined : invalidListener;
  const message = 'Listener hostname does not match the Route hostnames';
  return refuse('NoMatchingListenerHostname', message);
}

/** Whether a host name, which may be `*.DOMAIN` or empty for all, includes another. */
export const coversHost = (pattern: string, host: string): boolean =>
  pattern === '' || pattern === host || (pattern[0] === '*' && host.endsWith(pattern.slice(1)));

/** Returns the host names that a listener and a route both accept. */
export const sharedHostnames = (listener = '', route: readonly string[] = []): string[] =>
  (route.length === 0 ? [''] : route).flatMap((host) => {
    if (coversHost(listener, host)) return host;
    return coversHost(host, listener) ? listener : [];
  });
