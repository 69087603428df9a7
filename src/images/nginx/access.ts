/**
 * Decides whether a request may proceed. Follows the modules realip, limit_req, access, auth_basic
 * and auth_request in src/http/modules.
 */
import { isInCidr, isIp } from '../../host/net/address.ts';
import type { HttpResponse } from '../../host/net/http.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { verifyPassword } from '../../lib/hashes/password-hash.ts';
import { type ConfigScope, directiveArgs, findDirectives } from './configuration.ts';
import { defaultStatusPage } from './pages.ts';
import {
  type NginxRequest,
  type RequestTask,
  basicCredentials,
  expandNginxVariables,
  logRequestError,
  waitFor,
} from './request.ts';
import { absolutePath } from './syntax.ts';
import { parameterOf, parseSize } from './values.ts';

export const isInRange = (ip: string, range: string): boolean =>
  range.includes('/') ? isInCidr(ip, range) : ip === range;

/** Takes the client's address from a header, if the peer is a trusted proxy. */
export function applyRealIp(context: NginxRequest): void {
  const { scope, request, connection } = context;
  const trusted = findDirectives(scope, 'set_real_ip_from');
  const isTrusted = (ip: string) => trusted.some(({ args }) => isInRange(ip, args[0] ?? ''));
  if (!isTrusted(connection.remote.ip)) return;
  const name = directiveArgs(scope, 'real_ip_header')?.[0] ?? 'X-Real-IP';
  const isRecursive = directiveArgs(scope, 'real_ip_recursive')?.[0] === 'on';
  for (const ip of (request.headers[name.toLowerCase()] ?? '').split(/[, ]+/).toReversed()) {
    if (!isIp(ip)) return;
    context.clientIp = ip;
    if (!isRecursive || !isTrusted(ip)) return;
  }
}

/** Returns 413 if the request's body exceeds `client_max_body_size`. */
export function checkBodySize(context: NginxRequest): HttpResponse | undefined {
  const max = parseSize(directiveArgs(context.scope, 'client_max_body_size')?.[0] ?? '1m') ?? 0;
  const size = byteLength(context.request.body);
  if (max === 0 || size <= max) return undefined;
  logRequestError(context, `client intended to send too large body: ${size} bytes`);
  return defaultStatusPage(context, 413, { Connection: 'close' });
}

/** `limit_req`: a leaky bucket for each key. Delays the request, or returns its refusal. */
export function* limitRate(context: NginxRequest): RequestTask<HttpResponse | undefined> {
  const { scope, runtime, process } = context;
  const { now } = process.site;
  let delayMs = 0;
  for (const { args } of findDirectives(scope, 'limit_req')) {
    const name = parameterOf(args, 'zone');
    const zone = findDirectives(scope, 'limit_req_zone').find(
      (one) => parameterOf(one.args, 'zone')?.split(':')[0] === name,
    );
    const key = expandNginxVariables(context, zone?.args[0] ?? '');
    if (key === '') continue;
    const rate = parameterOf(zone?.args ?? [], 'rate') ?? '1';
    const perMs = Number.parseInt(rate, 10) / (rate.endsWith('m') ? 60_000 : 1000);
    const last = runtime.buckets.get(`${name} ${key}`);
    const excess = last === undefined ? 0 : Math.max(0, last.excess - (now - last.at) * perMs + 1);
    if (excess > Number(parameterOf(args, 'burst') ?? 0)) {
      logRequestError(context, `limiting requests, excess: ${excess.toFixed(3)} by zone "${name}"`);
      const status = Number(directiveArgs(scope, 'limit_req_status')?.[0] ?? 503);
      return defaultStatusPage(context, status);
    }
    runtime.buckets.set(`${name} ${key}`, { excess, at: now });
    if (!args.includes('nodelay'))
      delayMs = Math.max(delayMs, (excess - Number(parameterOf(args, 'delay') ?? 0)) / perMs);
  }
  if (delayMs > 0) yield* waitFor<void>((resume) => runtime.setTimer(delayMs, resume));
  return undefined;
}

/** A module's decision: a refusal, true to allow, or undefined if it is not configured. */
type Decision = HttpResponse | true | undefined;

/** Runs a subrequest for a URI. Returns its response, and the state that it ended with. */
export type Subrequest = (
  uri: string,
) => RequestTask<{ response: HttpResponse | undefined; context: NginxRequest }>;

/** Runs the access modules. Returns the refusal, if they do not satisfy `satisfy`. */
export function* checkAccess(
  context: NginxRequest,
  subrequest: Subrequest,
): RequestTask<HttpResponse | undefined> {
  const needsAny = directiveArgs(context.scope, 'satisfy')?.[0] === 'any';
  let refusal: HttpResponse | undefined;
  for (const check of [checkAddress, checkPassword, undefined]) {
    const decision = check ? check(context, needsAny) : yield* askServer(context, subrequest);
    if (decision === true && needsAny) return undefined;
    if (decision === true || decision === undefined) continue;
    if (!needsAny || decision.status >= 500) return decision;
    if (refusal?.status !== 401) refusal = decision;
  }
  if (refusal?.status === 403) logRequestError(context, 'access forbidden by rule');
  return refusal;
}

/** `allow` and `deny`: the first matching rule of the innermost block that has rules decides. */
function checkAddress(context: NginxRequest, isQuiet: boolean): Decision {
  for (let at: ConfigScope | undefined = context.scope; at !== undefined; at = at.outer) {
    const rules = at.directives.filter(({ name }) => name === 'allow' || name === 'deny');
    if (rules.length === 0) continue;
    const rule = rules.find(
      ({ args: [range = ''] }) => range === 'all' || isInRange(context.clientIp, range),
    );
    if (rule?.name !== 'deny') return rule === undefined ? undefined : true;
    if (!isQuiet) logRequestError(context, 'access forbidden by rule');
    return defaultStatusPage(context, 403);
  }
  return undefined;
}

/** `auth_basic` */
function checkPassword(context: NginxRequest): Decision {
  const realm = directiveArgs(context.scope, 'auth_basic')?.[0] ?? 'off';
  const file = directiveArgs(context.scope, 'auth_basic_user_file')?.[0];
  if (realm === 'off' || file === undefined) return undefined;
  const refuse = (status: number, problem?: string) => {
    if (problem !== undefined) logRequestError(context, problem);
    const challenge = { 'WWW-Authenticate': `Basic realm="${realm}"` };
    return defaultStatusPage(context, status, status === 401 ? challenge : {});
  };
  const credentials = basicCredentials(context);
  if (credentials === undefined) return refuse(401);
  const { user, password } = credentials;
  const path = absolutePath(expandNginxVariables(context, file));
  const { files } = context.process;
  if (files.stat(path)?.type === 'directory')
    return refuse(500, `pread() "${path}" failed (21: Is a directory)`);
  const text = files.read(path);
  if (text === undefined)
    return refuse(403, `open() "${path}" failed (2: No such file or directory)`);
  const line = text.split(/\r?\n/).find((one) => one.startsWith(`${user}:`));
  if (line === undefined) return refuse(401, `user "${user}" was not found in "${path}"`);
  const result = verifyPassword(password, line.split(':')[1] ?? '');
  if (typeof result === 'string') return refuse(500, `user "${user}": ${result}`);
  return result || refuse(401, `user "${user}": password mismatch`);
}

/** `auth_request`: a 2xx response allows the request, and 401 and 403 are passed on. */
function* askServer(context: NginxRequest, subrequest: Subrequest): RequestTask<Decision> {
  const uri = directiveArgs(context.scope, 'auth_request')?.[0] ?? 'off';
  if (uri === 'off') return undefined;
  const { response, context: inner } = yield* subrequest(uri);
  for (const { args } of findDirectives(context.scope, 'auth_request_set'))
    context.variables.set((args[0] ?? '').slice(1), expandNginxVariables(inner, args[1] ?? ''));
  const status = response?.status ?? 500;
  if (status >= 200 && status < 300) return true;
  if (status === 403) return defaultStatusPage(context, 403);
  if (status === 401) {
    const challenge = Object.entries(response?.headers ?? {}).filter(([name]) =>
      /^www-authenticate$/i.test(name),
    );
    return defaultStatusPage(context, 401, Object.fromEntries(challenge));
  }
  logRequestError(context, `auth request unexpected status: ${status} while sending to client`);
  return defaultStatusPage(context, 500);
}
