/** nginx's built-in pages and response headers. */
import { type HttpResponse, reasons } from '../../host/net/http.ts';
import { httpTime } from '../log-times.ts';
import { directiveArgs, findDirectives } from './configuration.ts';
import { hostOf, type NginxRequest } from './request.ts';
import { byteLength } from '../../kernel/bytes.ts';

/** The reason phrases that differ from the RFC's. */
const phrases: Readonly<Record<number, string>> = {
  302: 'Moved Temporarily',
  405: 'Not Allowed',
  408: 'Request Time-out',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};
/** The page titles that differ from the reason phrase. */
const titles: Readonly<Record<number, string>> = { 302: 'Found', 401: 'Authorization Required' };

/** Builds a response with the headers that nginx adds, in nginx's order. */
export function buildResponse(
  context: NginxRequest,
  status: number,
  body: string,
  type: string,
  more: Readonly<Record<string, string>> = {},
): HttpResponse {
  const { process, version } = context;
  const { 'Last-Modified': modified, Location } = more;
  const hasBody = status !== 204 && status !== 304;
  const headers: Record<string, string> = {
    Server: showsVersion(context) ? `nginx/${version}` : 'nginx',
    Date: httpTime(process.site.clock),
  };
  if (hasBody) {
    headers['Content-Type'] = type;
    headers['Content-Length'] = String(byteLength(body));
  }
  if (modified !== undefined) headers['Last-Modified'] = modified;
  if (Location !== undefined) headers['Location'] = absoluteLocation(context, Location);
  headers['Connection'] = 'keep-alive';
  for (const name in more) if (name !== 'Location') headers[name] = more[name] as string;
  const reason = phrases[status] ?? reasons[status] ?? '';
  return { type: 'http-response', status, reason, headers, body: hasBody ? body : '' };
}

const showsVersion = ({ scope }: NginxRequest): boolean =>
  findDirectives(scope, 'server_tokens').at(-1)?.args[0] !== 'off';

/** Adds the scheme, host and port to a path. The port is nginx's own, not that of a Service. */
export function absoluteLocation(context: NginxRequest, location: string): string {
  const isOn = (name: string) => directiveArgs(context.scope, name)?.[0] !== 'off';
  if (!location.startsWith('/') || !isOn('absolute_redirect')) return location;
  const { isTls, number } = context.port;
  const port = isOn('port_in_redirect') && number !== (isTls ? 443 : 80) ? `:${number}` : '';
  return `${isTls ? 'https' : 'http'}://${hostOf(context)}${port}${location}`;
}

/** The error for a plain HTTP request to a TLS port. */
export const httpToHttpsError = 'The plain HTTP request was sent to HTTPS port';

/** Returns nginx's default page for a status. */
export function defaultStatusPage(
  context: NginxRequest,
  status: number,
  more: Readonly<Record<string, string>> = {},
  note?: string,
): HttpResponse {
  const { version } = context;
  const reason = reasons[status] ?? '';
  const title = `${status} ${titles[status] ?? phrases[status] ?? reason}`;
  // Before 1.15 the page sets a background colour.
  const body = /^1\.([0-9]|1[0-4])\./.test(version) ? '<body bgcolor="white">' : '<body>';
  const text = [
    '<html>',
    `<head><title>${note === undefined ? title : `${status} ${note}`}</title></head>`,
    body,
    `<center><h1>${title}</h1></center>`,
    ...(note === undefined ? [] : [`<center>${note}</center>`]),
    `<hr><center>${showsVersion(context) ? `nginx/${version}` : 'nginx'}</center>`,
    '</body>',
    '</html>',
    '',
  ].join('\r\n');
  return buildResponse(context, status, text, 'text/html', more);
}
