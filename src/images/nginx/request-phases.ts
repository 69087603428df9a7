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

export function processRequest(context: NginxRequest): RequestResult {
  const done = runRewritePhase(context, context.server.scope.directives);
  return done?.do === 'return' ? handleReturn(context, done) : processLocations(context);
}

function processLocations(context: NginxRequest): RequestResult {
  for (let round = 0; round < 10; round++) {
    const location = locationFor(context.server.scope, context.uri);
    const done = enter(context, location);
    if (done?.do === 'return') return handleReturn(context, done);
    if (done === undefined) return runContentPhase(context);
  }
  logRequestError(
    context,
    `rewrite or internal redirection cycle while processing "${context.uri}"`,
  );
  return defaultStatusPage(context, 500);
}

function enter(context: NginxRequest, location: MatchedLocation | undefined): RewriteResult {
  if (location === undefined) {
    context.scope = context.server.scope;
    return undefined;
  }
  context.scope = location.scope;
  context.prefix = location.directive.args.at(-1) ?? '';
  location.captures.forEach((text, i) => context.variables.set(String(i + 1), text ?? ''));
  return runRewritePhase(context, location.directive.block ?? []);
}

function handleReturn(
  context: NginxRequest,
  { status, text }: { status: number; text?: string | undefined },
): RequestResult {
  if (status === 444) return undefined;
  if (status >= 301 && status <= 308 && status !== 304) {
    const to = text ?? '';
    const Location = to.startsWith('/')
      ? `http://${context.request.headers['host'] ?? ''}${to}`
      : to;
    return defaultStatusPage(context, status, { Location });
  }
  if (text !== undefined) return buildResponse(context, status, text, defaultType(context));
  return status < 300
    ? buildResponse(context, status, '', defaultType(context))
    : errorPage(context, defaultStatusPage(context, status));
}

function runContentPhase(context: NginxRequest): RequestResult {
  if (!isAllowed(context)) {
    logRequestError(context, 'access forbidden by rule');
    return errorPage(context, defaultStatusPage(context, 403));
  }
  const tries = directiveArgs({ directives: context.scope.directives }, 'try_files');
  if (tries !== undefined) {
    const fallback = tryFiles(context, tries);
    if (fallback !== undefined) return useFallback(context, fallback);
  }
  const own = (name: string) =>
    context.scope.directives.find((directive) => directive.name === name);
  const pass = own('proxy_pass')?.args[0] ?? outerPass(context);
  if (pass !== undefined) return { type: 'pass', to: pass };
  if (own('stub_status') !== undefined) return statusPage(context);
  return errorPage(context, serveStaticFile(context));
}

/** Inside an `if` block, the enclosing location's `proxy_pass` applies. */
const outerPass = (context: NginxRequest): string | undefined => {
  const { outer } = context.scope;
  return outer === context.server.scope
    ? undefined
    : outer?.directives.find(({ name }) => name === 'proxy_pass')?.args[0];
};

/** `try_files`: sets the URI to the first file that exists, or else returns the fallback. */
function tryFiles(context: NginxRequest, words: readonly string[]): string | undefined {
  for (const word of words.slice(0, -1)) {
    const uri = expandNginxVariables(context, word);
    const wanted = uri.endsWith('/') ? 'directory' : 'file';
    if (context.process.files.stat(fileOf(context, uri))?.type !== wanted) continue;
    context.uri = uri;
    return undefined;
  }
  return words.at(-1);
}

function useFallback(context: NginxRequest, fallback: string): RequestResult {
  if (fallback.startsWith('='))
    return errorPage(context, defaultStatusPage(context, Number(fallback.slice(1))));
  return internalRedirect(context, fallback);
}

/** Redirects internally to another URI or to a named location. */
function internalRedirect(context: NginxRequest, target: string): RequestResult {
  context.redirects += 1;
  if (context.redirects > 10) return defaultStatusPage(context, 500);
  if (!target.startsWith('@')) {
    setUri(context, expandNginxVariables(context, target));
    return processLocations(context);
  }
  const done = enter(context, namedLocation(context.server.scope, target));
  return done?.do === 'return' ? handleReturn(context, done) : runContentPhase(context);
}

/** Applies `error_page` to an error response. The status is kept unless the rule changes it. */
export function errorPage(context: NginxRequest, response: HttpResponse): RequestResult {
  const { status } = response;
  const rule = findDirectives(context.scope, 'error_page').find(({ args }) =>
    args.slice(0, -1).includes(String(status)),
  );
  const target = rule?.args.at(-1);
  if (status < 300 || target === undefined || context.redirects > 0) return response;
  const other = internalRedirect(context, target);
  const changed = rule?.args.find((word) => word.startsWith('='));
  if (other === undefined || other.type === 'pass' || changed === '=') return other;
  if (other.status !== 200) return response;
  const now = changed === undefined ? status : Number(changed.slice(1));
  return { ...other, status: now, reason: now === status ? response.reason : other.reason };
}

function isAllowed(context: NginxRequest): boolean {
  const rules = [
    ...findDirectives(context.scope, 'allow'),
    ...findDirectives(context.scope, 'deny'),
  ];
  if (rules.length === 0) return true;
  const { ip } = context.connection.remote;
  for (let at: NginxRequest['scope'] | undefined = context.scope; at !== undefined; at = at.outer) {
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

function statusPage(context: NginxRequest): HttpResponse {
  const { number } = context;
  const text =
    `Active connections: 1 \nserver accepts handled requests\n ${number} ${number} ${number} \n` +
    'Reading: 0 Writing: 1 Waiting: 0 \n';
  return buildResponse(context, 200, text, 'text/plain');
}
