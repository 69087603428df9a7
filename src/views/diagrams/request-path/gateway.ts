/** Explains what a Gateway's proxy did with a request, from the cluster's Gateways and HTTPRoutes. */
import type { Gateway } from '../../../addons/gateway/api/types.ts';
import { coversHost, graphOfClass } from '../../../addons/gateway/graph.ts';
import { gatewayLabel } from '../../../addons/gateway/provisioner.ts';
import { type ServerMatch, matchesRequest, serversOf } from '../../../addons/gateway/servers.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { HttpRequest } from '../../../host/net/http.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { PathEvent } from '../request-path-data.ts';
import { hasReadyEndpoints, serviceStep } from './services.ts';

/** A request that a proxy received, and what it was seen to do. */
export interface ProxiedRequest {
  readonly proxy: Pod;
  readonly port: number;
  readonly request: HttpRequest;
  readonly status: number | undefined;
  /** The address that the proxy called; empty if it answered by itself. */
  readonly endpoint: string;
}

export interface GatewaySteps {
  readonly events: readonly PathEvent[];
  readonly objects: readonly ApiObject[];
}

const none: GatewaySteps = { events: [], objects: [] };

/**
 * Returns the rule and the backend of a request. A proxy may have an older configuration, so it
 * returns nothing if the current objects do not explain what the proxy did.
 */
export function describeGateway(cluster: ClusterState, seen: ProxiedRequest): GatewaySteps {
  const { proxy, request } = seen;
  const { labels, namespace } = proxy.metadata;
  const source = cluster.find<Gateway>('Gateway', labels?.[gatewayLabel] ?? '', namespace);
  const list = <T extends ApiObject>(kind: string) => [...cluster.of<T>(kind).values()];
  const graph = source && graphOfClass(list, source.spec.gatewayClassName);
  const gateway = graph?.gateways.find((one) => one.source === source);
  if (gateway === undefined) return none;
  const host = (request.headers['host'] ?? '').replace(/:\d+$/, '').toLowerCase();
  const [uri = '', query = ''] = request.path.split(/\?(.*)/s);
  const found = serversOf(gateway)
    .find((one) => one.listener.source.port === seen.port && coversHost(one.host, host))
    ?.matches.find(({ match }) => matchesRequest(match, { ...request, uri, query }));
  return found ? describeRule(cluster, found, seen, host) : none;
}

// oxlint-disable-next-line max-params -- the host is derived from the request
function describeRule(
  cluster: ClusterState,
  { route, rule, match }: ServerMatch,
  { status, endpoint }: ProxiedRequest,
  host: string,
): GatewaySteps {
  const { name } = route.source.metadata;
  const stepTo = (service: string): PathEvent => ({
    type: 'ingress',
    kind: 'HTTPRoute',
    name,
    rule: host + match.path.value,
    service,
  });
  for (const { service } of rule.backends.flatMap(({ target }) => target ?? [])) {
    const step = serviceStep(cluster, { service, by: 'endpoints' }, '', endpoint);
    const events = [stepTo(service.metadata.name), step];
    // An address that is not among the Service's endpoints is listed under its IP address.
    const isChosen = step.endpoints.some(
      (one) => one.isChosen && !endpoint.startsWith(`${one.name}:`),
    );
    if (isChosen || (endpoint === '' && status === 503 && !hasReadyEndpoints(cluster, service)))
      return { events, objects: [service] };
  }
  return none;
}
