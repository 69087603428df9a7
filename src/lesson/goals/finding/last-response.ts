/** Explains a condition on `requests` or `pages` with the last one that was probably meant for it. */
import type { Ingress, Service } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { findLocation, nginxServersOf } from '../ingress-match.ts';
import { excerptOf } from '../request-goal.ts';
import type { emptyRequest } from '../requests.ts';
import type { Finding, Subject } from './finding.ts';
import type { Frame } from './frame.ts';
import { conditionsOn, type Loop } from './syntax.ts';

/** A request, or a page. */
type Exchange = Partial<typeof emptyRequest> & { readonly url?: string; readonly problem?: string };

const exchangeOf = ({ item }: Frame): Exchange => item as Exchange;

/** Whether a request is from neither a Pod nor the API server, which calls webhooks by `.svc` names. */
const isFromMachine = (item: Frame): boolean =>
  !exchangeOf(item).fromNamespace && !exchangeOf(item).host?.endsWith('.svc');

export function findLastResponse(
  loop: Loop,
  items: readonly Frame[],
  isPage: boolean,
): Finding | undefined {
  const address = conditionsOn(loop, /^(url|host|path|service)$/);
  const sender = conditionsOn(loop, /^(from.*|isBrowser)$/);
  const hasAddress = (item: Frame): boolean => address.every((each) => item.holds(each));
  const hasSender = (item: Frame): boolean => sender.every((each) => item.holds(each));
  const addressed = address.length > 0 ? items.filter(hasAddress) : [];
  const last =
    addressed.findLast(hasSender) ??
    addressed.at(-1) ??
    items.findLast(sender.length > 0 ? hasSender : isFromMachine);
  if (last === undefined) return { is: 'response', isPage };
  const { url, host = '', path = '', from = '', body = '', status, ...rest } = exchangeOf(last);
  const isLoading = isPage && !status && !rest.problem;
  if (isLoading) return undefined;
  const differs = hasAddress(last) ? (hasSender(last) ? 'response' : 'sender') : 'address';
  const ingress = rest.ingress
    ? {
        kind: 'Ingress',
        name: rest.ingress,
        namespace: rest.namespace,
        cluster: rest.cluster || undefined,
      }
    : undefined;
  return {
    is: 'response',
    isPage,
    last: {
      address: url ?? host + (path === '/' ? '' : path),
      from,
      status: Number(status),
      excerpt: excerptOf(body),
      differs,
      ingress,
    },
    isOwn: addressed.length > 0 && isFromMachine(last) && Number(status) >= 400,
  };
}

/** Compares the port to which an Ingress now sends an address with the ports of the Service. */
export function findWrongBackend(
  subject: Subject,
  address: string,
  state: ClusterState,
): Finding | undefined {
  const { name = '', namespace, cluster } = subject;
  const ingress = state.find<Ingress>('Ingress', name, namespace);
  const [host = ''] = address.split('/');
  const location =
    ingress &&
    findLocation(nginxServersOf([ingress]), { host, path: address.slice(host.length) || '/' });
  const backend = ingress?.spec?.rules
    ?.filter((rule) => (rule.host ?? host) === host)
    .flatMap(({ http }) => http?.paths ?? [])
    .find(
      ({ path, backend }) =>
        path === location?.ingressPath && backend.service?.name === location?.serviceName,
    )?.backend.service;
  if (backend === undefined) return undefined;
  const service = state.find<Service>('Service', backend.name, namespace);
  if (!service)
    return { is: 'absent', subject: { kind: 'Service', name: backend.name, namespace, cluster } };
  const ports = service.spec?.ports ?? [];
  const actual = backend.port?.name || backend.port?.number;
  // ingress-nginx also accepts the target port.
  const isKnown = ports.some(({ name, port, targetPort }) =>
    [name, port, targetPort].includes(actual),
  );
  if (isKnown || ports.length === 0) return undefined;
  return {
    is: 'value',
    subject: { ...subject, field: 'port' },
    relation: ports.length > 1 ? 'in' : '==',
    isNegated: false,
    want: ports.map(({ port }) => port).join(', '),
    actual: String(actual),
  };
}
