/** Finds the Ingress rule or the HTTPRoute that a proxy uses for a request. */
import type { Route } from '../../../../addons/gateway/api/types.ts';
import { coversHost, type GatewayNode } from '../../../../addons/gateway/graph.ts';
import { gatewayLabel } from '../../../../addons/gateway/provisioner.ts';
import { matchesRequest, serversOf } from '../../../../addons/gateway/servers.ts';
import { pathsOf } from '../../../../addons/ingress-nginx/routes.ts';
import type { ApiObject } from '../../../../api/object.ts';
import type { Ingress, Pod } from '../../../../api/types.gen.ts';
import { findLocation, nginxServersOf } from '../../../../lesson/goals/ingress-match.ts';
import { isServedBy } from '../../../../trace/ingress-controller.ts';
import type { AddressDiagnosis, RuleFinding } from '../../diagnosis.ts';
import type { Examination } from '../../examination.ts';
import { listOf } from '../../findings.ts';
import { allGateways, checkParents, gatewayObjects, resolveRouteBackend } from '../gateway.ts';
import {
  type Backend,
  checkIngressClass,
  controllerImage,
  ingressImage,
  resolveIngressBackend,
  serves,
} from '../ingress.ts';
import { activePods, hasImage, listAll, nameOf } from '../../objects.ts';
import { addressAt, failsAt, firstOf, type Request } from './request.ts';

/** The backends of the matching rule, or why no rule matches. */
type Routing =
  | { readonly owner: ApiObject; readonly backends: readonly (Backend | RuleFinding)[] }
  | AddressDiagnosis;

export const allRoutes = (examination: Examination): readonly Route[] =>
  examination.once(gatewayObjects).list('HTTPRoute');

const hostsOf = ({ spec }: Ingress): string[] => (spec.rules ?? []).map(({ host = '' }) => host);

/** Returns the host names that Ingresses, HTTPRoutes and Gateways declare. */
export const declaredHosts = (
  examination: Examination,
): { readonly owner: ApiObject; readonly host: string }[] =>
  [
    ...listAll<Ingress>(examination, 'Ingress').flatMap((owner) =>
      hostsOf(owner).map((host) => ({ owner, host })),
    ),
    ...allRoutes(examination).flatMap((owner) =>
      (owner.spec.hostnames ?? []).map((host) => ({ owner, host })),
    ),
    ...allGateways(examination).flatMap(({ source: owner }) =>
      owner.spec.listeners.map(({ hostname: host = '' }) => ({ owner, host })),
    ),
  ].filter(({ host }) => host !== '');

export const ownerOfHost = ({ examination, host }: Request): ApiObject | undefined =>
  examination.once(declaredHosts).find((one) => coversHost(one.host, host))?.owner;

/** Returns a Pod that receives the requests of an Ingress, HTTPRoute or Gateway. */
export function proxyOf(owner: ApiObject, examination: Examination): Pod | undefined {
  const gateway = (owner as Route).spec.parentRefs?.[0]?.name ?? nameOf(owner);
  const pods = examination.once(activePods);
  if (owner.kind !== 'Ingress')
    return pods.find(({ metadata }) => metadata.labels?.[gatewayLabel] === gateway);
  const controllers = pods.filter((pod) => hasImage(pod, controllerImage));
  return (
    controllers.find((pod) => serves(pod, owner as Ingress, examination.cluster)) ?? controllers[0]
  );
}

/** Returns undefined if the Pod is no proxy on this port. */
export async function routeRequest(
  request: Request,
  pod: Pod,
  port: number,
): Promise<Routing | undefined> {
  const { labels, namespace } = pod.metadata;
  if (hasImage(pod, ingressImage) && (port === 80 || port === 443))
    return routeByIngress(request, pod);
  const gateway = request.examination
    .once(allGateways)
    .find(
      ({ source: { metadata } }) =>
        metadata.name === labels?.[gatewayLabel] && metadata.namespace === namespace,
    );
  return gateway && routeByGateway(request, gateway, port);
}

async function routeByIngress(request: Request, controller: Pod): Promise<Routing> {
  const { examination, host } = request;
  const [path = '/'] = request.address.path.split('?');
  const all = listAll<Ingress>(examination, 'Ingress');
  const served = all.filter((one) => isServedBy(controller, one, examination.cluster));
  const location = findLocation(nginxServersOf(served), { host, path });
  if (location?.owner) {
    const { ingress } = location.owner;
    const reference = location.isFallback
      ? ingress.spec.defaultBackend?.service
      : pathsOf(location.owner).find(
          (one) =>
            one.path === location.ingressPath &&
            one.service.name === location.serviceName &&
            (one.host === '_' || coversHost(one.host, host)),
        )?.service;
    return {
      owner: ingress,
      backends: reference ? [resolveIngressBackend(ingress, reference, examination)] : [],
    };
  }
  const ignored = findLocation(nginxServersOf(all), { host, path })?.owner?.ingress;
  if (ignored) return firstOf(ignored, await checkIngressClass(ignored, examination));
  const name = [host, host.replace(/^[^.]+/, '*'), ''].find((each) =>
    all.some((one) => hostsOf(one).includes(each)),
  );
  const owner = all.find((one) => hostsOf(one).some((each) => each === name));
  if (owner === undefined) return noRuleForHost(request, controller, all.flatMap(hostsOf));
  const paths = (owner.spec.rules ?? [])
    .filter((rule) => (rule.host ?? '') === name)
    .flatMap(({ http }) => http?.paths ?? [])
    .map((one) => `${one.path ?? '/'} (${one.pathType})`);
  return failsAt(owner, { is: 'noRuleForPath', wanted: path, found: listOf(paths) });
}

async function routeByGateway(
  request: Request,
  gateway: GatewayNode,
  port: number,
): Promise<Routing> {
  const { examination, host } = request;
  const [uri = '/', query = ''] = request.address.path.split(/\?(.*)/s);
  const servers = serversOf(gateway).filter(({ listener }) => listener.source.port === port);
  if (servers.length === 0) return { diagnosis: (await examination.follow(gateway.source))[0] };
  const { matches = [] } = servers.find((one) => coversHost(one.host, host)) ?? {};
  const { method = 'GET', headers = {} } = request.http ?? {};
  const sent = { method, uri, query, headers };
  const found = matches.find(({ match }) => matchesRequest(match, sent));
  if (found !== undefined) {
    const { source, rules } = found.route;
    const { backendRefs = [] } = source.spec.rules?.[rules.indexOf(found.rule)] ?? {};
    return {
      owner: source,
      backends: backendRefs
        .filter(({ weight }) => weight > 0)
        .map((ref) => resolveRouteBackend(source, ref, examination)),
    };
  }
  // The path has a rule, but for another method or other headers.
  if (matches.some(({ match: { path } }) => matchesRequest({ path }, sent))) return {};
  for (const route of allRoutes(examination)) {
    const { hostnames = [''], rules = [] } = route.spec;
    const isMeant =
      hostnames.some((one) => coversHost(one, host)) &&
      rules.flatMap((rule) => rule.matches).some(({ path }) => uri.startsWith(path.value));
    const refusals = isMeant ? await checkParents(route, examination) : [];
    if (refusals.length > 0) return firstOf(route, refusals);
  }
  const owner = matches[0]?.route;
  if (owner === undefined)
    return noRuleForHost(
      request,
      gateway.source,
      servers.filter((one) => one.matches.length > 0).map((one) => one.host),
    );
  const paths = matches
    .filter(({ route }) => route === owner)
    .map(({ match: { path } }) => `${path.value} (${path.type})`);
  return failsAt(owner.source, { is: 'noRuleForPath', wanted: uri, found: listOf(paths) });
}

function noRuleForHost(
  request: Request,
  proxy: ApiObject,
  hosts: readonly string[],
): AddressDiagnosis {
  const kind = proxy.kind === 'Gateway' ? 'HTTPRoute' : 'Ingress';
  const cause = { is: 'noRuleForHost', kind, wanted: request.host, found: listOf(hosts) } as const;
  const known = hosts.find((host) =>
    request.network?.hosts.some(({ names }) => names.includes(host)),
  );
  return {
    ...failsAt(proxy, cause, `kubectl get ${kind.toLowerCase()} -A`),
    instead: known && addressAt(request, known, request.address.port),
  };
}
