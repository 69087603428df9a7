/** Reads what the picture of a Service shows. */
import { isDeepEqual } from '../../../../api/equal.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type { EndpointSlice, Service, ServicePort } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { podsOf } from '../../../diagrams/builder.ts';
import { ipOf, portOf, slicesOf } from '../../../diagrams/request-path/services.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted } from '../../object-items.ts';
import { type Backend, backendsOf, isBehind, readyEndpoints } from './backends.ts';
import type { ServiceTraffic } from './call-log.ts';
import type { Caller, ServiceCall } from './call.ts';

/** The way in which the Service was last called, or else can be called. */
export interface Access {
  readonly by: ServiceCall['by'];
  /** Undefined for any Pod. */
  readonly caller: Caller | undefined;
  readonly node: string | undefined;
}

export interface Rule {
  readonly node: string;
  /** The destination that it matches. */
  readonly address: string;
  /** Undefined if the node has no such rule. */
  readonly endpoints: readonly string[] | undefined;
  readonly isProxyRunning: boolean;
}

export interface Ping extends ServiceCall {
  /** The port of the Service's rule on the ping's node, if it has one. */
  readonly rulePort: number | undefined;
}

export interface ServiceFacts {
  readonly context: FormContext;
  readonly service: Service | undefined;
  /** The port that was called, or else the first. */
  readonly port: ServicePort | undefined;
  /** When its `spec` last changed. */
  readonly changedAt: Ms | undefined;
  readonly endpoints: Endpoints;
  readonly backends: readonly Backend[];
  readonly access: Access;
  readonly rule: Rule | undefined;
  /** The latest request, unless the Service has changed since. */
  readonly call: ServiceCall | undefined;
  readonly chosen: Backend | undefined;
  readonly ping: Ping | undefined;
  readonly tallies: ServiceTraffic['tallies'];
}

interface Endpoints {
  readonly now: readonly string[];
  readonly before: readonly string[];
  readonly changedAt: Ms | undefined;
}

/** An earlier action's ping stays beside the requests that follow within this time. */
const pingShownMs = 60_000;

/** Returns the subject's Service, or else the last called of those that select its Pods. */
export function serviceOf(context: FormContext): Service | undefined {
  const { objects, observer, outlines, world } = context;
  const named = objects.filter(({ kind }) => kind === 'Service') as Service[];
  const existing = named.find((each) => !isDeleted(each, context));
  if (existing || outlines.some(({ kind }) => kind === 'Service')) return existing;
  const pods = objects.flatMap((object) => podsOf(object, observer));
  const calledAt = ({ metadata }: Service): Ms =>
    observer.serviceCalls.trafficOf(metadata.uid, world.now).latest?.at ?? 0;
  return (
    named.at(-1) ??
    [...observer.cluster.of<Service>('Service').values()]
      .filter((each) => pods.some((pod) => isBehind(each, pod)))
      .toSorted((a, b) => calledAt(b) - calledAt(a))[0]
  );
}

export async function readFacts(context: FormContext): Promise<ServiceFacts> {
  const { observer, world, changes, fields, path } = context;
  const service = serviceOf(context);
  const traffic = observer.serviceCalls.trafficOf(
    service?.metadata.uid ?? '',
    world.now,
    context.since,
  );
  const { tallies, ping } = traffic;
  const latest = path === undefined ? undefined : traffic.latest;
  const number = Number(portOf(latest?.address ?? ''));
  const ports = service?.spec.ports ?? [];
  const port = ports.find((each) => each.port === number || each.nodePort === number) ?? ports[0];
  const access = accessOf(service, latest, context);
  const hasRule = service && port && path && fields.has('rule') && access.by !== 'endpoints';
  const rule = hasRule ? await readRule(service, port, access, context) : undefined;
  const endpoints = endpointsOf(service, port, context);
  const used = rule ? (rule.endpoints ?? []) : endpoints.now;
  const backends = backendsOf(service, used, context);
  const chosen = backends.find(({ receiver }) => receiver === latest?.receiver);
  const isCurrent =
    latest !== undefined &&
    !isDeleted(latest.service, context) &&
    isDeepEqual(latest.service.spec, service?.spec) &&
    (latest.receiver === undefined
      ? latest.at >= (endpoints.changedAt ?? 0)
      : chosen?.port !== undefined) &&
    (latest.obstacle !== 'noEndpoints' || !rule?.endpoints?.length);
  const showsPing =
    rule &&
    ping?.obstacle === 'noRule' &&
    (ping.at >= changes.start || (latest?.at ?? 0) - ping.at < pingShownMs);
  return {
    context,
    service,
    port,
    changedAt: service && specChangedAt(service, context),
    endpoints,
    backends,
    access,
    rule,
    tallies,
    call: isCurrent ? latest : undefined,
    chosen: isCurrent ? chosen : undefined,
    ping: showsPing && port ? await withRulePort(ping, port, context) : undefined,
  };
}

function accessOf(
  service: Service | undefined,
  latest: ServiceCall | undefined,
  { path }: FormContext,
): Access {
  if (latest && latest.service.spec.type === service?.spec.type) return latest;
  if (service?.spec.clusterIP === 'None')
    return { by: 'endpoints', caller: undefined, node: undefined };
  return path === 'browser'
    ? { by: 'NodePort', caller: { machine: '', program: 'chromium' }, node: undefined }
    : { by: 'ClusterIP', caller: undefined, node: undefined };
}

async function readRule(
  { spec, status }: Service,
  servicePort: ServicePort,
  access: Access,
  { observer, world }: FormContext,
): Promise<Rule | undefined> {
  const nodes = [...observer.machines]
    .filter(([name, { isOn }]) => isOn && observer.nodeOn(name))
    .map(([name]) => name);
  // Before any request, a worker serves as the example. A request's unknown node is not guessed.
  const example = nodes.find((name) => !observer.nodeOn(name)?.spec?.taints?.length) ?? nodes[0];
  const node = access.caller?.machine ? access.node : example;
  const machine = observer.machines.get(node ?? '');
  const port = access.by === 'NodePort' ? servicePort.nodePort : servicePort.port;
  if (node === undefined || !machine?.isOn || port === undefined) return undefined;
  const external = status?.loadBalancer?.ingress?.[0]?.ip ?? spec.externalIPs?.[0];
  const ip =
    access.by === 'NodePort' ? undefined : access.by === 'LoadBalancer' ? external : spec.clusterIP;
  const protocol = (servicePort.protocol ?? 'TCP').toLowerCase();
  const details = await world.queryMachine(node, { type: 'service-rule', ip, port, protocol });
  return (
    details && {
      node,
      address: `${ip ?? machine.description.ip}:${port}`,
      endpoints: details.ruleEndpoints,
      isProxyRunning: machine.components.get('kube-proxy')?.isRunning === true,
    }
  );
}

async function withRulePort(
  ping: ServiceCall,
  port: ServicePort,
  context: FormContext,
): Promise<Ping> {
  const rule = await readRule(ping.service, port, ping, context);
  return { ...ping, rulePort: rule?.endpoints && port.port };
}

export function specChangedAt(object: ApiObject, { changes }: FormContext): Ms | undefined {
  const specOf = (each: unknown): unknown => (each as { spec?: unknown } | undefined)?.spec;
  return changes
    .writesOf(object)
    .findLast(
      ({ record, previous }) => previous && !isDeepEqual(specOf(previous), specOf(record.object)),
    )?.at;
}

export function endpointsOf(
  service: Service | undefined,
  port: ServicePort | undefined,
  { observer, changes }: FormContext,
): Endpoints {
  const slices = service ? slicesOf(observer.cluster, service) : [];
  const read = (slice: unknown): string[] =>
    readyEndpoints(slice ? [slice as EndpointSlice] : [], port);
  const last = slices
    .flatMap((slice) => changes.writesOf(slice))
    .findLast(({ record, previous }) => !isDeepEqual(read(record.object), read(previous)));
  return {
    now: readyEndpoints(slices, port),
    before: slices.flatMap((slice) => read(changes.before(slice))),
    changedAt: last?.at,
  };
}

export const wasEndpoint = ({ ip }: Backend, { endpoints }: ServiceFacts): boolean =>
  endpoints.before.some((address) => ipOf(address) === ip);
