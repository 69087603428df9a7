/** Downloads a file over HTTP or HTTPS. Follows helm/helm pkg/getter/httpgetter.go. */
import { exchange } from '../../../host/net/exchange.ts';
import type { HttpResponse } from '../../../host/net/http.ts';
import { resolve } from '../../../host/net/resolver.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { encodeBase64 } from '../../../lib/base64.ts';
import {
  isPlainResponseToTls,
  requestTo,
  responseOf,
} from '../../../shell/commands/net/http-messages.ts';
import { parseUrl } from '../../../shell/commands/net/url.ts';
import { resolveUrl } from '../../browser/page-load.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, notSimulatedError } from '../errors.ts';

export interface DownloadOptions {
  readonly username?: string;
  readonly password?: string;
  readonly timeoutMs?: number;
}

const maxRedirects = 10;

/** Returns the content at a URL, or throws Helm's error. */
export function* download(
  helm: HelmContext,
  url: string,
  options: DownloadOptions = {},
): Coroutine<string> {
  if (url.startsWith('oci://')) throw ociError(url);
  const scheme = /^([a-z][a-z\d+.-]*):/i.exec(url)?.[1] ?? '';
  if (!/^https?$/i.test(scheme)) throw new HelmError(`scheme "${scheme}" not supported`);
  for (let at = url, redirects = 0; redirects < maxRedirects; redirects += 1) {
    const { status, reason, headers, body } = yield* get(helm, at, options);
    if (status === 200) return body;
    const location = headers['Location'] ?? headers['location'];
    if (status < 300 || status >= 400 || location === undefined)
      throw new HelmError(`failed to fetch ${url} : ${status} ${reason}`);
    at = resolveUrl(location, at);
  }
  throw new HelmError(`Get "${url}": stopped after ${maxRedirects} redirects`);
}

export const ociError = (reference: string): HelmError =>
  new HelmError(
    `${notSimulatedError(`the OCI registry of ${reference}`).message}. ` +
      'Use a chart repository: helm repo add bitnami https://charts.bitnami.com/bitnami',
  );

function* get(
  { process }: HelmContext,
  url: string,
  { username, password, timeoutMs = 120_000 }: DownloadOptions,
): Coroutine<HttpResponse> {
  const failure = (text: string) => new HelmError(`Get "${url}": ${text}`);
  const address = parseUrl(url);
  if (address === undefined) throw failure('invalid URL');
  const { host, port, path } = address;
  const ip = yield* resolve(process, host);
  if (ip === undefined) throw failure(`dial tcp: lookup ${host}: no such host`);
  const login = username && password ? encodeBase64(`${username}:${password}`) : undefined;
  const headers = { 'user-agent': 'Helm/4.2.0', ...(login && { authorization: `Basic ${login}` }) };
  const request = requestTo(address, { method: 'GET', headers });
  const result = yield* exchange(process, { ip, port }, request, {
    note: `GET ${path}`,
    timeoutMs,
  });
  if (result.type === 'failure') {
    const dial = `dial tcp ${ip}:${port}: connect`;
    if (result.reason === 'refused') throw failure(`${dial}: connection refused`);
    if (result.reason === 'unreachable') throw failure(`${dial}: no route to host`);
    if (result.reason === 'closed' || result.reason === 'reset') throw failure('EOF');
    throw failure('context deadline exceeded (Client.Timeout exceeded while awaiting headers)');
  }
  if (isPlainResponseToTls(address, result.payload))
    throw failure('http: server gave HTTP response to HTTPS client');
  const response = responseOf(result.payload);
  if (response === undefined) throw failure('malformed HTTP response');
  return response;
}
