/** Processes a request through the simulated phases of src/http/ngx_http_core_module.c. */
import type { HttpResponse } from '../../host/net/http.ts';
import { findDirectives, directiveArgs } from './configuration.ts';
import { type MatchedLocation, locationFor, namedLocation } from './locate.ts';
import { buildResponse, defaultStatusPage } from './pages.ts';
import { setUri, type RewriteResult, runRewritePhase } from './rewrite.ts';
import { defaultType, serveStaticFile, fileOf } from './static-files.ts';
import { logRequestError, expandNginxVariables, type NginxRequest } from './request.ts';

/** The request must be proxied to another server. */
export interface ProxyPass {
  readonly type: 'pass';
  readonly to: string;
}

/** Undefined means that the connection is closed without a response. */
export type RequestResult = HttpResponse | ProxyPass | undefined;

export function processRequest(visit: NginxRequest): RequestResult {
  const done = runRewritePhase(visit, visit.server.scope.directives);
  return done?.do === 'return' ? handleReturn(visit, done) : processLocations(visit);
}

function processLocations(visit: NginxRequest): RequestResult {
  for (let round = 0; round < 10; round++) {
    const location = locationFor(visit.server.scope, visit.uri);
    const done = enter(visit, location);
    if (done?.do === 'return') return handleReturn(visit, done);
    if (done === undefined) return runContentPhase(visit);
  }
  logRequestError(visit, `rewrite or internal redirection cycle while processing "${visit.uri}"`);
  return defaultStatusPage(visit, 500);
}

function enter(visit: NginxRequest, location: MatchedLocation | undefined): RewriteResult {
  if (location === undefined) {
    visit.scope = visit.server.scope;
    return undefined;
  }
  visit.scope = location.scope;
  visit.prefix = location.directive.args.at(-1) ?? '';
  location.captures.forEach((text, i) => visit.variables.set(String(i + 1), text ?? ''));
  return runRewritePhase(visit, location.directive.block ?? []);
}

function handleReturn(
  visit: NginxRequest,
  { status, text }: { status: number; text?: string | undefined },
): RequestResult {
  if (status === 444) return undefined;
  if (status >= 301 && status <= 308 && status !== 304) {
    const to = text ?? '';
    const Location = to.startsWith('/') ? `http://${visit.request.headers['host'] ?? ''}${to}` : to;
    return defaultStatusPage(visit, status, { Location });
  }
  if (text !== undefined) return buildResponse(visit, status, text, defaultType(visit));
  return status < 300
    ? buildResponse(visit, status, '', defaultType(visit))
    : errorPage(visit, defaultStatusPage(visit, status));
}

function runContentPhase(visit: NginxRequest): RequestResult {
  if (!isAllowed(visit)) {
    logRequestError(visit, 'access forbidden by rule');
    return errorPage(visit, defaultStatusPage(visit, 403));
  }
  const tries = directiveArgs({ directives: visit.scope.directives }, 'try_files');
  if (tries !== undefined) {
    const fallback = tryFiles(visit, tries);
    if (fallback !== undefined) return useFallback(visit, fallback);
  }
  const own = (name: string) => visit.scope.directives.find((directive) => directive.name === name);
  const pass = own('proxy_pass')?.args[0] ?? outerPass(visit);
  if (pass !== undefined) return { type: 'pass', to: pass };
  if (own('stub_status') !== undefined) return statusPage(visit);
  return errorPage(visit, serveStaticFile(visit));
}

/** Inside an `if` block, the enclosing location's `proxy_pass` applies. */
const outerPass = (visit: NginxRequest): string | undefined => {
  const { outer } = visit.scope;
  return outer === visit.server.scope
    ? undefined
    : outer?.directives.find(({ name }) => name === 'proxy_pass')?.args[0];
};

/** `try_files`: sets the URI to the first file that exists, or else returns the fallback. */
function tryFiles(visit: NginxRequest, words: readonly string[]): string | undefined {
  for (const word of words.slice(0, -1)) {
    const uri = expandNginxVariables(visit, word);
    const wanted = uri.endsWith('/') ? 'directory' : 'file';
    if (visit.process.files.stat(fileOf(visit, uri))?.type !== wanted) continue;
    visit.uri = uri;
    return undefined;
  }
  return words.at(-1);
}

function useFallback(visit: NginxRequest, fallback: string): RequestResult {
  if (fallback.startsWith('='))
    return errorPage(visit, defaultStatusPage(visit, Number(fallback.slice(1))));
  return internalRedirect(visit, fallback);
}

/** Redirects internally to another URI or to a named location. */
function internalRedirect(visit: NginxRequest, target: string): RequestResult {
  visit.redirects += 1;
  if (visit.redirects > 10) return defaultStatusPage(visit, 500);
  if (!target.startsWith('@')) {
    setUri(visit, expandNginxVariables(visit, target));
    return processLocations(visit);
  }
  const done = enter(visit, namedLocation(visit.server.scope, target));
  return done?.do === 'return' ? handleReturn(visit, done) : runContentPhase(visit);
}

/** Applies `error_page` to an error response. The status is kept unless the rule changes it. */
export function errorPage(visit: NginxRequest, response: HttpResponse): RequestResult {
  const { status } = response;
  const rule = findDirectives(visit.scope, 'error_page').find(({ args }) =>
    args.slice(0, -1).includes(String(status)),
  );
  const target = rule?.args.at(-1);
  if (status < 300 || target === undefined || visit.redirects > 0) return response;
  const other = internalRedirect(visit, target);
  const changed = rule?.args.find((word) => word.startsWith('='));
  if (other === undefined || other.type === 'pass' || changed === '=') return other;
  if (other.status !== 200) return response;
  const now = changed === undefined ? status : Number(changed.slice(1));
  return { ...other, status: now, reason: now === status ? response.reason : other.reason };
}

function isAllowed(visit: NginxRequest): boolean {
  const rules = [...findDirectives(visit.scope, 'allow'), ...findDirectives(visit.scope, 'deny')];
  if (rules.length === 0) return true;
  const { ip } = visit.connection.remote;
  for (let at: NginxRequest['scope'] | undefined = visit.scope; at !== undefined; at = at.outer) {
    const here = at.directives.filter(({ name }) => name === 'allow' || name === 'deny');
    if (here.length === 0) continue;
    return here.find(({ args: [who = ''] }) => who === 'all' || contains(who, ip))?.name !== 'deny';
  }
  return true;
}

function contains(range: string, ip: string): boolean {
  const [base = '', bits = '32'] = range.split('/');
  const number = (text: string) =>
    text.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  const size = 2 ** (32 - Number(bits));
  return Math.floor(number(base) / size) === Math.floor(number(ip) / size);
}

function statusPage(visit: NginxRequest): HttpResponse {
  const { number } = visit;
  const text =
    `Active connections: 1 \nserver accepts handled requests\n ${number} ${number} ${number} \n` +
    'Reading: 0 Writing: 1 Waiting: 0 \n';
  return buildResponse(visit, 200, text, 'text/plain');
}
