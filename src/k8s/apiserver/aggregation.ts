/**
 * The aggregation layer: requests for a group whose APIService names a Service are proxied to one
 * of its endpoints. metrics.k8s.io is the only such group with discovery data here, and that is
 * hard-coded. Follows kube-aggregator pkg/apiserver/handler_proxy.go and
 * pkg/controllers/status/remote/remote_available_controller.go.
 */
import type { APIService, EndpointSlice, Service } from '../../api/types.gen.ts';
import type { Connection } from '../../host/index.ts';
import type { ApiResponse, ServerMessage } from '../client/wire.ts';
import { prefixEnd } from '../etcd/index.ts';
import type { RequestContext, RequestHandler, Server } from './request-context.ts';
import type { DiscoveredResource } from './non-resource/discovery.ts';
import type { Resource } from './resource.ts';

const metricsGroup = 'metrics.k8s.io';

/** The resources that metrics-server serves. */
const metricsResources: readonly DiscoveredResource[] = [
  { name: 'nodes', kind: 'NodeMetrics', namespaced: false },
  { name: 'pods', kind: 'PodMetrics', namespaced: true },
].map((one) => ({
  ...one,
  singular: '',
  group: metricsGroup,
  version: 'v1beta1',
  verbs: ['get', 'list'],
  shortNames: [],
  categories: [],
}));

const cached = <T>({ registry }: Server, plural: string, key: (resource: Resource) => string) => {
  const resource = registry.named(plural);
  return resource?.cache.get(key(resource))?.object as T | undefined;
};

/** Returns the APIService of a group and version, if another server serves it. */
function aggregatedService(server: Server, group: string, version: string): APIService | undefined {
  const found = cached<APIService>(server, 'apiservices.apiregistration.k8s.io', (kind) =>
    kind.key('', `${version}.${group}`),
  );
  return found?.spec?.service === undefined ? undefined : found;
}

const isAvailable = ({ status }: APIService): boolean =>
  status?.conditions?.some((one) => one.type === 'Available' && one.status === 'True') === true;

/** Returns the resources of aggregated groups, for discovery. */
export function aggregatedApiResources(server: Server): readonly DiscoveredResource[] {
  const service = aggregatedService(server, metricsGroup, 'v1beta1');
  return service !== undefined && isAvailable(service) ? metricsResources : [];
}

/** A group version that is registered for another server. */
interface AggregatedVersion {
  readonly group: string;
  readonly version: string;
  readonly isAvailable: boolean;
}

/**
 * Returns all aggregated group versions, available or not (kube-aggregator
 * pkg/apiserver/handler_discovery.go).
 */
export function aggregatedVersions({ registry }: Server): readonly AggregatedVersion[] {
  const resource = registry.named('apiservices.apiregistration.k8s.io');
  if (resource === undefined) return [];
  const found: AggregatedVersion[] = [];
  for (const { object } of resource.cache.range(resource.prefix, resource.prefixEnd)) {
    const service = object as APIService;
    const { group = '', version = '', service: server } = service.spec ?? {};
    if (server !== undefined) found.push({ group, version, isAvailable: isAvailable(service) });
  }
  return found;
}

interface Backend {
  readonly ip: string;
  readonly port: number;
}

/** An APIService's Available condition, with the backend that would serve requests. */
export interface Availability {
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
  readonly backend?: Backend;
}

export function availabilityOf(server: Server, { spec }: APIService): Availability {
  const { namespace = '', name = '', port = 443 } = spec?.service ?? {};
  const service = cached<Service>(server, 'services', (kind) => kind.key(namespace, name));
  const no = (reason: string, message: string): Availability => ({
    status: 'False',
    reason,
    message,
  });
  if (service === undefined) {
    return no('ServiceNotFound', `service/${name} in "${namespace}" is not present`);
  }
  const served = service.spec.ports?.find((one) => one.port === port);
  if (served === undefined) {
    return no(
      'ServicePortError',
      `service/${name} in "${namespace}" is not listening on port ${port}`,
    );
  }
  const backend = endpointOf(server, namespace, name, served.name ?? '');
  if (backend === undefined) {
    return no(
      'MissingEndpoints',
      `endpoints for service/${name} in "${namespace}" have no ` +
        `addresses with port name "${served.name ?? ''}"`,
    );
  }
  return { status: 'True', reason: 'Passed', message: 'all checks passed', backend };
}

function endpointOf(
  { registry }: Server,
  namespace: string,
  service: string,
  portName: string,
): Backend | undefined {
  const slices = registry.named('endpointslices.discovery.k8s.io');
  if (slices === undefined) return undefined;
  const scope = slices.scope(namespace);
  for (const { object } of slices.cache.range(scope, prefixEnd(scope))) {
    const { metadata, endpoints, ports = [] } = object as EndpointSlice;
    if (metadata.labels?.['kubernetes.io/service-name'] !== service) continue;
    const port = ports.find((one) => (one.name ?? '') === portName)?.port;
    const ready = endpoints.find(({ conditions }) => conditions?.ready !== false);
    const ip = ready?.addresses[0];
    if (port !== undefined && ip !== undefined) return { ip, port };
  }
  return undefined;
}

/** Returns a handler that proxies the request, if its group is aggregated. */
export function aggregatedHandler(context: RequestContext): RequestHandler | undefined {
  const service = aggregatedService(context.server, context.route.group, context.route.version);
  if (service === undefined) return undefined;
  const { backend } = availabilityOf(context.server, service);
  if (backend === undefined || !isAvailable(service)) return unavailable;
  // oxlint-disable-next-line require-yield -- the answer comes over the stream
  return function* () {
    proxyToBackend(context, backend);
    return undefined;
  };
}

/** A plain text 503, as Go's http.Error writes it (handler_proxy.go, proxyError). */
export const backendUnavailable: ApiResponse = Object.freeze({
  status: 503,
  headers: Object.freeze({
    'content-type': 'text/plain; charset=utf-8',
    'x-content-type-options': 'nosniff',
  }),
  body: 'service unavailable\n',
});

// oxlint-disable-next-line require-yield -- a handler is a coroutine, whether or not it has to wait
const unavailable: RequestHandler = function* () {
  return backendUnavailable;
};

function proxyToBackend(context: RequestContext, { ip, port }: Backend): void {
  const { process } = context.server;
  const { request, stream } = context;
  let isOver = false;
  const finish = (answer: () => void) => {
    if (isOver) return;
    isOver = true;
    answer();
    connection.close();
  };
  const connection: Connection = process.net.connect(
    process,
    { ip, port },
    {
      opened: (opened) =>
        opened.send({ type: 'request', id: 1, request }, `${request.method} ${request.path}`),
      received: (payload) => {
        const message = payload as ServerMessage;
        if (message.type === 'response') finish(() => stream.respond(message.response));
      },
      closed: () => finish(() => stream.respond(backendUnavailable)),
    },
    { timeoutMs: 30_000 },
  );
  stream.ended = () => finish(() => undefined);
}
