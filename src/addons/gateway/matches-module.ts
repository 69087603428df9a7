/**
 * The code that the image adds to nginx: it chooses a request's rule and backend.
 *
 * Simplified (Gateway API): nginx's files have the real servers and upstreams, but all matches, weights and
 * new paths are in `matches.json`. The Pods of a backend take turns, and are not chosen at random.
 */
import type { HttpResponse } from '../../host/net/http.ts';
import {
  type NginxConfig,
  directiveArgs,
  findDirectives,
} from '../../images/nginx/configuration.ts';
import { namedLocation } from '../../images/nginx/locate.ts';
import { defaultStatusPage } from '../../images/nginx/pages.ts';
import { type NginxExtension, type NginxRequest, hostOf } from '../../images/nginx/request.ts';
import { reportRoute } from '../../images/nginx/route-report.ts';
import type { RequestRedirect, UrlRewrite } from './api/types.ts';
import { type MatchEntry, matchesPath } from './configuration.ts';
import { matchesRequest, withoutFinalSlash } from './servers.ts';

type MatchTable = Readonly<Record<string, readonly MatchEntry[]>>;

export class MatchesModule implements NginxExtension {
  readonly directives = 'l 1o match_routes\nl 2 proxy_add_header append_header\n';
  /** matches.json is read once for each configuration that nginx loads. */
  private readonly tables = new WeakMap<NginxConfig, MatchTable>();

  rewrite(context: NginxRequest): HttpResponse | undefined {
    const key = directiveArgs(context.scope, 'match_routes')?.[0];
    if (key === undefined) return undefined;
    const { request, uri, args: query, variables } = context;
    const entry = this.tableOf(context)[key]?.find(({ match }) =>
      matchesRequest(match, { ...request, uri, query }),
    );
    const location = entry && namedLocation(context.server.scope, entry.location);
    if (entry === undefined || location === undefined) return defaultStatusPage(context, 404);
    context.location = location.scope;
    context.scope = withAddedHeaders(context);
    const { requestRedirect: redirect, urlRewrite, match } = entry;
    const target = replacePath(request.path, match.path.value, (redirect ?? urlRewrite)?.path);
    // The names of locations and upstreams join an object's namespace and name with `_`.
    const [namespace = '', name = ''] = entry.location.slice(1).split('_');
    const report = (service?: string): void =>
      reportRoute(context, { namespace, name, path: match.path.value, service });
    if (redirect !== undefined) {
      report();
      const Location = redirectOrigin(context, redirect) + target;
      return defaultStatusPage(context, redirect.statusCode, { Location });
    }
    const upstream = chooseUpstream(context, entry);
    report(upstream?.split('_')[1]);
    if (upstream === undefined) return defaultStatusPage(context, 500);
    if (!context.configuration.upstreams.has(upstream)) return defaultStatusPage(context, 503);
    variables.set('backend', upstream);
    variables.set('backend_uri', target);
    return undefined;
  }

  balance(): undefined {
    return undefined;
  }

  filterHeaders({ scope }: NginxRequest, headers: Record<string, string>): void {
    for (const { args } of findDirectives(scope, 'append_header')) {
      const [name = '', value = ''] = args;
      const known = Object.keys(headers).find((one) => one.toLowerCase() === name.toLowerCase());
      headers[known ?? name] = known === undefined ? value : `${headers[known]},${value}`;
    }
  }

  private tableOf({ configuration, process }: NginxRequest): MatchTable {
    let table = this.tables.get(configuration);
    try {
      table ??= JSON.parse(process.files.read(matchesPath) ?? '') as MatchTable;
    } catch {
      table = {};
    }
    this.tables.set(configuration, table);
    return table;
  }
}

/** Turns each `proxy_add_header` into a `proxy_set_header` that keeps the client's value. */
function withAddedHeaders({ location, request }: NginxRequest): NginxRequest['scope'] {
  const directives = location.directives.map((directive) => {
    if (directive.name !== 'proxy_add_header') return directive;
    const [name = '', value = ''] = directive.args;
    const lower = name.toLowerCase();
    const kept = Object.hasOwn(request.headers, lower)
      ? `\${http_${lower.replaceAll('-', '_')}},`
      : '';
    return { ...directive, name: 'proxy_set_header', args: [name, kept + value] };
  });
  return { ...location, directives };
}

/** Applies a filter's new path to a request's path and query. */
export function replacePath(target: string, prefix: string, change: UrlRewrite['path']): string {
  if (change === undefined) return target;
  const [path = '', query = ''] = target.split(/(\?.*)/s);
  const { replaceFullPath, replacePrefixMatch = '' } = change;
  const segments = withoutFinalSlash(prefix).split('/').length;
  const rest = path.split('/').slice(segments);
  const replaced = replaceFullPath ?? [withoutFinalSlash(replacePrefixMatch), ...rest].join('/');
  return (replaced || '/') + query;
}

function redirectOrigin(
  context: NginxRequest,
  { scheme, hostname, port }: RequestRedirect,
): string {
  const used = scheme ?? (context.port.isTls ? 'https' : 'http');
  const usual = used === 'https' ? 443 : 80;
  const number = port ?? (scheme === undefined ? context.port.number : usual);
  const suffix = scheme !== undefined && number === usual ? '' : `:${number}`;
  return `${used}://${hostname ?? hostOf(context)}${suffix}`;
}

/** Chooses a backend at random, by weight. Returns undefined if it is invalid, or if there is none. */
function chooseUpstream({ process }: NginxRequest, { backends }: MatchEntry): string | undefined {
  const total = backends.reduce((sum, { weight }) => sum + weight, 0);
  let rest = total > 0 && backends.length > 1 ? process.random.below(total) : 0;
  return backends.find(({ weight }) => (rest -= weight) < 0)?.upstream;
}
