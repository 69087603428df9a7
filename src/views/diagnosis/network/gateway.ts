/** The rules for Gateways and their routes. They use the controller's graph, not the statuses. */
import { gatewayGroup } from '../../../addons/gateway/api/schema.ts';
import type {
  BackendReference,
  Gateway,
  ObjectReference,
  Route,
} from '../../../addons/gateway/api/types.ts';
import {
  type GatewayNode,
  type Graph,
  graphOfClass,
  type ParentNode,
} from '../../../addons/gateway/graph.ts';
import {
  type ClusterObjects,
  type Condition,
  isPermitted,
} from '../../../addons/gateway/references.ts';
import { resolveBackend } from '../../../addons/gateway/rules.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Cause, RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination, type Findings, linkTo } from '../examination.ts';
import { followFirst, listOf, missingTarget } from '../findings.ts';
import { type Backend, checkBackend } from './ingress.ts';
import { findService, isBuiltIn, nameOf, sourcesWithImage } from '../objects.ts';
import { unknownBackendPort } from './service.ts';

/** Returns the objects that have a known schema: Kubernetes' own, and those of Gateway API's CRDs. */
export function gatewayObjects({ cluster }: Examination): ClusterObjects {
  const definition = cluster.find('CustomResourceDefinition', `gateways.${gatewayGroup}`);
  const isInstalled =
    definition?.metadata.annotations?.[`${gatewayGroup}/bundle-version`] !== undefined;
  const list = <T extends ApiObject>(kind: string): T[] =>
    [...cluster.of<T>(kind).values()].filter(
      (one) => isBuiltIn(one) || (isInstalled && one.apiVersion.startsWith(`${gatewayGroup}/`)),
    );
  return {
    list,
    get: <T extends ApiObject>(kind: string, key: string) =>
      list<T>(kind).find((one) => keyOf(one) === key),
  };
}

function allGraphs(examination: Examination): Graph[] {
  const objects = examination.once(gatewayObjects);
  const classes = new Set(
    objects.list<Gateway>('Gateway').map(({ spec }) => spec.gatewayClassName),
  );
  return [...classes].map((name) => graphOfClass((kind) => objects.list(kind), name));
}

export const allGateways = (examination: Examination): GatewayNode[] =>
  examination.once(allGraphs).flatMap(({ gateways }) => gateways);

const failureOf = (conditions: readonly Condition[]): string =>
  conditions.find(({ status }) => status === 'False')?.message ?? '';

const rejection = (object: ApiObject, message: string): RuleFinding => ({
  cause: { is: 'gatewayRejects', message },
  command: describeCommand(object),
});

export async function examineGateway(source: Gateway, examination: Examination): Promise<Findings> {
  const gateway = examination.once(allGateways).find((one) => one.source === source);
  if (gateway === undefined) return [];
  const listeners = source.spec.listeners.flatMap(({ name, tls }): RuleFinding[] => {
    const secrets = (tls?.certificateRefs ?? []).filter(({ kind }) => kind === 'Secret');
    const broken = secrets.flatMap((ref) => checkReference(source, ref, examination) ?? []);
    const node = gateway.listeners.find((one) => one.source.name === name);
    if (broken.length > 0 || node?.isValid !== false) return broken;
    return [
      {
        cause: { is: 'listenerInvalid', listener: name, message: failureOf(node.conditions) },
        command: describeCommand(source),
      },
    ];
  });
  return [...(await checkGatewayClass(gateway, examination)), ...listeners];
}

async function checkGatewayClass(
  { source, isValid, conditions }: GatewayNode,
  examination: Examination,
): Promise<Findings> {
  const className = source.spec.gatewayClassName;
  const command = 'kubectl get gatewayclasses';
  const classes = examination.once(gatewayObjects).list('GatewayClass').map(nameOf);
  if (classes.length > 0 && !classes.includes(className))
    return [
      { cause: { is: 'gatewayClassUnknown', wanted: className, found: listOf(classes) }, command },
    ];
  const controllers = sourcesWithImage(examination, /nginx-gateway-fabric(?!\/)/).filter(
    ({ pod }) =>
      pod.spec.containers.some(({ args = [] }) =>
        args.some((arg) => arg.replace('--gatewayclass=', '') === className),
      ),
  );
  if (controllers.length === 0)
    return [{ cause: { is: 'noGatewayController', className }, command }];
  if (!isValid) return [rejection(source, failureOf(conditions))];
  return followFirst(
    controllers.map(({ owner }) => owner),
    examination,
  );
}

/** Checks that a Service or Secret exists, and that it may be used from another namespace. */
function checkReference(
  from: ApiObject,
  ref: ObjectReference,
  examination: Examination,
): RuleFinding | undefined {
  const { kind, name, namespace = from.metadata.namespace ?? '' } = ref;
  if (!examination.cluster.find(kind, name, namespace))
    return missingTarget({ kind, name, namespace }, examination);
  if (isPermitted(examination.once(gatewayObjects), from, ref)) return undefined;
  return {
    cause: { is: 'referenceNotGranted', kind, name, namespace },
    command: describeCommand(from),
  };
}

export async function examineRoute(route: Route, examination: Examination): Promise<Findings> {
  if (!examination.once(gatewayObjects).list(route.kind).includes(route)) return [];
  const found = [...(await checkParents(route, examination))];
  for (const ref of (route.spec.rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs))
    found.push(...(await checkBackend(resolveRouteBackend(route, ref, examination), examination)));
  return found;
}

export function resolveRouteBackend(
  route: Route,
  ref: BackendReference,
  examination: Examination,
): Backend | RuleFinding {
  const broken = ref.kind === 'Service' ? checkReference(route, ref, examination) : undefined;
  if (broken !== undefined) return broken;
  const result = resolveBackend(examination.once(gatewayObjects), route, ref, 'backendRefs');
  const service = findService(examination, ref.name, ref.namespace ?? route.metadata.namespace);
  if (service === undefined || ('reason' in result && result.reason !== 'BackendNotFound'))
    return rejection(route, 'message' in result ? result.message : '');
  const port = service.spec.ports?.find((one) => one.port === ref.port);
  return port ? { service, port } : unknownBackendPort(service, ref.port ?? '');
}

/** Checks that a route's Gateways exist and accept it. */
export async function checkParents(route: Route, examination: Examination): Promise<Findings> {
  const nodes = examination
    .once(allGraphs)
    .flatMap(({ routes }) => [...routes].filter(([{ source }]) => source === route));
  const found = (route.spec.parentRefs ?? []).flatMap(
    ({ kind, name, namespace = route.metadata.namespace }) =>
      kind !== 'Gateway' || examination.cluster.find(kind, name, namespace)
        ? []
        : missingTarget({ kind, name, namespace }, examination),
  );
  for (const parent of nodes.flatMap(([, parents]) => parents)) {
    const { gateway, problem } = parent;
    if (problem === undefined) continue;
    const cause = refusalOf(route, parent);
    const to = linkTo(gateway.source);
    const reference = { type: 'refused', to, wanted: to.name, found: problem.reason } as const;
    if (cause) found.push({ cause, command: describeCommand(route), reference });
    else found.push(...(await examination.follow(gateway.source)));
  }
  const message = failureOf(
    nodes.flatMap(([{ conditions }]) => conditions).filter(({ type }) => type === 'Accepted'),
  );
  return message ? [...found, rejection(route, message)] : found;
}

/** Returns why a Gateway refuses a route, or undefined if the Gateway itself is invalid. */
function refusalOf(
  route: Route,
  { ref, gateway: { source }, problem }: ParentNode,
): Cause | undefined {
  const gateway = nameOf(source);
  const { listeners } = source.spec;
  const label = (name?: string, port?: number): string =>
    [ref.sectionName && name, ref.port && port].filter(Boolean).join(':');
  switch (problem?.reason) {
    case 'NoMatchingParent': {
      const found = listOf(listeners.map(({ name, port }) => label(name, port)));
      return { is: 'listenerUnknown', gateway, wanted: label(ref.sectionName, ref.port), found };
    }
    case 'NoMatchingListenerHostname': {
      const named = listeners.filter(({ name }) => name === (ref.sectionName ?? name));
      const found = listOf(named.flatMap(({ hostname }) => hostname ?? []));
      return {
        is: 'routeHostnameRefused',
        gateway,
        wanted: listOf(route.spec.hostnames ?? []),
        found,
      };
    }
    case 'NotAllowedByListeners':
      return { is: 'routeNotAllowed', gateway };
    default:
      return undefined;
  }
}
