/**
 * Chooses the Pod for a request: canaries, cookie affinity, hashing and round robin. Upstream:
 * rootfs/etc/nginx/lua/balancer.lua and balancer/.
 *
 * Simplified (Ingress): ingress-nginx tries each endpoint at most once for a request, where the real
 * one may try a single endpoint three times. It opens a new connection for each try.
 */
import type { UpstreamServer } from '../../images/nginx/configuration.ts';
import { httpTime } from '../../images/log-times.ts';
import {
  type NginxRequest,
  expandNginxVariables,
  variableValue,
} from '../../images/nginx/request.ts';
import { rotate } from '../../images/nginx/upstream.ts';
import { compilePattern } from '../../images/nginx/values.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import { md5 } from '../../lib/hashes/digests.ts';
import { when } from './location-template.ts';
import type { Backend } from './routes.ts';

type Settings = Backend['settings'];

const digest = (text: string): string => md5(bytesOf(text));
const endpointKey = ({ host, port }: UpstreamServer): string => digest(`${host}:${port}`);

/**
 * Returns the endpoints to try, in order. With affinity, it may set `$affinity_cookie`.
 * @param turns the round-robin counters, by backend.
 */
export function chooseEndpoints(
  context: NginxRequest,
  primary: Backend,
  turns: Map<string, number>,
): UpstreamServer[] {
  const { canary, settings } = primary;
  const cookie = variableValue(context, `cookie_${cookieNameOf(settings)}`);
  const [session = '', owner] = 'affinity' in settings ? (cookie ?? '').split('|') : [];
  const isCanarySticky = canary?.settings['affinity-canary-behavior'] !== 'legacy';
  const usesCanary =
    canary !== undefined &&
    canary.endpoints.length > 0 &&
    owner !== digest(primary.name) &&
    (owner === digest(canary.name) || matchesCanary(context, canary.settings));
  const backend = usesCanary ? canary : primary;
  const { name, endpoints } = backend;
  if (usesCanary) context.variables.set('proxy_alternative_upstream_name', name);
  if ('affinity' in settings && (!usesCanary || isCanarySticky))
    return rotate(endpoints, stickyIndex(context, backend, settings, session));
  const hashBy = backend.settings['upstream-hash-by'];
  if (hashBy !== undefined)
    return rotate(endpoints, consistentIndex(endpoints, expandNginxVariables(context, hashBy)));
  const turn = turns.get(name) ?? 0;
  turns.set(name, turn + 1);
  return rotate(endpoints, turn % endpoints.length);
}

/** The header decides first, then the cookie, then the weight. */
function matchesCanary(context: NginxRequest, settings: Settings): boolean {
  const header = context.request.headers[settings['canary-by-header']?.toLowerCase() ?? ''];
  const { 'canary-by-header-value': value, 'canary-by-header-pattern': pattern } = settings;
  if (header !== undefined) {
    if (value === undefined && pattern === undefined) {
      if (header === 'always' || header === 'never') return header === 'always';
    } else if (value === undefined ? matches(pattern ?? '', header) : header === value) return true;
  }
  const cookie = variableValue(context, `cookie_${settings['canary-by-cookie'] ?? ''}`);
  if (cookie === 'always' || cookie === 'never') return cookie === 'always';
  const total = Math.max(100, Number(settings['canary-weight-total'] ?? 0));
  return context.process.random.below(total) < Number(settings['canary-weight'] ?? 0);
}

function matches(pattern: string, text: string): boolean {
  try {
    return compilePattern(pattern).test(text);
  } catch {
    return false;
  }
}

/** Rendezvous hashing: a new endpoint takes over only its share of the keys. */
function consistentIndex(endpoints: readonly UpstreamServer[], key: string): number {
  const scores = endpoints.map(({ host, port }) => digest(`${key} ${host}:${port}`));
  return scores.indexOf(scores.toSorted()[0] ?? '');
}

const cookieNameOf = (settings: Settings): string =>
  settings['session-cookie-name'] ?? 'INGRESSCOOKIE';

/** Returns the index of a session's endpoint. Without one, it starts a new session. */
// oxlint-disable-next-line max-params -- a canary uses the affinity settings of its primary backend
function stickyIndex(
  context: NginxRequest,
  { name, endpoints }: Backend,
  settings: Settings,
  session: string,
): number {
  // A persistent session names its endpoint. A balanced one is hashed, so scaling can move it.
  const isPersistent = settings['affinity-mode'] === 'persistent';
  const find = (key: string) =>
    isPersistent ? endpoints.map(endpointKey).indexOf(key) : consistentIndex(endpoints, key);
  const known = session === '' ? -1 : find(session);
  if (known >= 0) return known;
  const { clock } = context.process.site;
  const { random } = context.process;
  const key = isPersistent
    ? endpointKey(endpoints[random.below(endpoints.length)] as UpstreamServer)
    : `${(clock / 1000).toFixed(3)}.29.${random.below(999_999)}`;
  const option = (suffix: string) => settings[`session-cookie-${suffix}`];
  const attribute = (label: string, value: string | undefined) =>
    when(value !== undefined, `${label}=${value}`);
  const expires = option('expires');
  const expiry = expires && httpTime(clock + Number(expires) * 1000);
  const parts = [
    `${cookieNameOf(settings)}=${key}|${digest(name)}`,
    ...attribute('Expires', expiry?.replace(/ (\w{3}) \d\d(\d\d)/, '-$1-$2')),
    ...attribute('Max-Age', option('max-age')),
    ...attribute('Domain', option('domain')),
    ...attribute('Path', option('path') ?? context.variables.get('location_path')),
    ...when(option('secure') === 'true' || context.port.isTls, 'Secure'),
    'HttpOnly',
    ...attribute('SameSite', option('samesite')),
  ];
  context.variables.set('affinity_cookie', parts.join('; '));
  return find(key);
}
