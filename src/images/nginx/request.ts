/** The state of one request in nginx, and its variables. */
import type { Connection, Process } from '../../host/index.ts';
import type { HttpRequest, HttpResponse } from '../../host/net/http.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { commonLogTime, slashTime } from '../log-times.ts';
import {
  blocksOf,
  type NginxConfig,
  type ListenPort,
  type ConfigScope,
  type VirtualServer,
} from './configuration.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { errorLogOf, writeLog } from './log-files.ts';

export interface NginxRequest {
  readonly process: Process;
  /** The directives outside of all blocks. */
  readonly main: NginxConfig['main'];
  readonly request: HttpRequest;
  readonly connection: Connection;
  readonly port: ListenPort;
  readonly server: VirtualServer;
  readonly version: string;
  /** The connection's number, as shown in the error log. */
  readonly number: number;
  readonly startedAt: number;
  /** The fields that rewriting changes. */
  uri: string;
  args: string;
  scope: ConfigScope;
  /** The prefix of the matched location. */
  prefix: string;
  /** The path of the requested file. */
  file: string;
  readonly variables: Map<string, string>;
  upstream: string;
  redirects: number;
}

/** Writes an error about a request to the error log. */
export function logRequestError(context: NginxRequest, text: string): void {
  const { process, request, connection, server, number, upstream } = context;
  const to = upstream === '' ? '' : `upstream: "${upstream}", `;
  writeLog(
    process,
    errorLogOf(context, context.scope),
    `${slashTime(process.site.clock)} [error] 29#29: *${number} ${text}, client: ${connection.remote.ip}, ` +
      `server: ${server.names[0] ?? ''}, request: "${request.method} ${request.path} HTTP/1.1", ` +
      `${to}host: "${request.headers['host'] ?? ''}"\n`,
  );
}

/** Returns the requested host, without its port. */
export const hostOf = ({ request, server }: NginxRequest): string =>
  (request.headers['host'] ?? server.names[0] ?? '').replace(/:\d+$/, '').toLowerCase();

const builtInVariables: Readonly<Record<string, (context: NginxRequest) => string>> = {
  host: hostOf,
  http_host: ({ request }) => request.headers['host'] ?? '',
  uri: ({ uri }) => uri,
  document_uri: ({ uri }) => uri,
  request_uri: ({ request }) => request.path,
  args: ({ args }) => args,
  query_string: ({ args }) => args,
  is_args: ({ args }) => (args === '' ? '' : '?'),
  request: ({ request }) => `${request.method} ${request.path} HTTP/1.1`,
  request_method: ({ request }) => request.method,
  request_body: ({ request }) => request.body,
  request_filename: ({ file }) => file,
  request_time: ({ process, startedAt }) => ((process.site.now - startedAt) / 1000).toFixed(3),
  scheme: ({ port }) => (port.isTls ? 'https' : 'http'),
  https: ({ port }) => (port.isTls ? 'on' : ''),
  server_protocol: () => 'HTTP/1.1',
  server_name: ({ server }) => server.names[0] ?? '',
  server_port: ({ port }) => String(port.number),
  server_addr: ({ connection }) => connection.local.ip,
  remote_addr: ({ connection }) => connection.remote.ip,
  remote_port: ({ connection }) => String(connection.remote.port),
  binary_remote_addr: ({ connection }) => connection.remote.ip,
  remote_user: () => '',
  proxy_add_x_forwarded_for: ({ request, connection }) =>
    [request.headers['x-forwarded-for'], connection.remote.ip].filter(Boolean).join(', '),
  hostname: ({ process }) => process.env['HOSTNAME'] ?? '',
  nginx_version: ({ version }) => version,
  pid: () => '29',
  connection: ({ number }) => String(number),
  connection_requests: () => '1',
  time_local: ({ process }) => commonLogTime(process.site.clock),
  time_iso8601: ({ process }) => formatTime(process.site.clock).replace('Z', '+00:00'),
  msec: ({ process }) => (process.site.clock / 1000).toFixed(3),
  upstream_addr: ({ upstream }) => upstream.replace(/^https?:\/\/([^/]*).*$/s, '$1'),
  request_length: ({ request: { method, path, headers, body } }) =>
    String(
      byteLength(
        `${method} ${path} HTTP/1.1\r\n${Object.entries(headers)
          .map(([name, value]) => `${name}: ${value}\r\n`)
          .join('')}\r\n${body}`,
      ),
    ),
  request_id: ({ variables, process }) => {
    const id = process.site.random.uuid().replaceAll('-', '');
    variables.set('request_id', id);
    return id;
  },
  gzip_ratio: () => '',
  pipe: () => '.',
};

/** Returns the value of a variable, or undefined if it is unknown. */
export function variableValue(context: NginxRequest, name: string): string | undefined {
  const set = context.variables.get(name);
  if (set !== undefined) return set;
  if (name.startsWith('http_') && builtInVariables[name] === undefined) {
    return context.request.headers[name.slice(5).replaceAll('_', '-')] ?? '';
  }
  if (name.startsWith('arg_')) return argument(context.args, name.slice(4));
  return builtInVariables[name]?.(context) ?? mapped(context, name);
}

/** `map $source $name { value result; }` */
function mapped(context: NginxRequest, name: string): string | undefined {
  const maps = blocksOf(context.server.scope.outer?.directives ?? [], 'map');
  const map = maps.find(({ args }) => args[1] === `$${name}`);
  if (map === undefined) return undefined;
  const value = expandNginxVariables(context, map.args[0] ?? '');
  const row = map.block?.find(({ name: key }) =>
    key.startsWith('~')
      ? linearRegExp(key.replace(/^~\*?/, ''), key[1] === '*' ? 'i' : '').test(value)
      : key !== 'default' && key.toLowerCase() === value.toLowerCase(),
  );
  const found = row ?? map.block?.find(({ name: key }) => key === 'default');
  return expandNginxVariables(context, found?.args[0] ?? '');
}

function argument(args: string, name: string): string {
  const pair = args.split('&').find((one) => one.startsWith(`${name}=`));
  return pair?.slice(name.length + 1) ?? '';
}

/** Replaces the variables in a text with their values. */
export const expandNginxVariables = (context: NginxRequest, text: string): string =>
  text.replaceAll(
    /\$(?:\{(\w+)\}|(\w+))/g,
    (_, braced?: string, bare?: string) => variableValue(context, braced ?? bare ?? '') ?? '',
  );

/** Sets the variables that depend on the response, for the access log. */
export function setResponseVariables(
  context: NginxRequest,
  response: HttpResponse,
  bytes: number,
): void {
  context.variables.set('status', String(response.status));
  context.variables.set('body_bytes_sent', String(bytes));
  context.variables.set('bytes_sent', String(bytes + 238));
}
