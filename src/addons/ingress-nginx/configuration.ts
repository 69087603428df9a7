/**
 * Renders nginx.conf from the servers. Upstream: rootfs/etc/nginx/template/nginx.tmpl, template.go.
 * This version has only the directives that are simulated.
 */
import type { ParsedIngress } from './annotations.ts';
import { type ControllerConfig, listOf } from './config-map.ts';
import { block, quote, rateLimitsOf, renderLocation, when } from './location-template.ts';
import { type NginxServer, usesRegex } from './routes.ts';

export interface TemplateData {
  readonly config: ControllerConfig;
  readonly servers: readonly NginxServer[];
  readonly ports: { readonly http: number; readonly https: number; readonly default: number };
  readonly nameServers: readonly string[];
  /** Returns the file with the certificate and key for a host. */
  certificateFile(host: string, ingresses: readonly ParsedIngress[]): string;
}

export function renderNginxConfig(data: TemplateData): string {
  const { config, servers, ports } = data;
  const ingresses = new Set(
    servers.flatMap(({ locations }) => locations.map(({ owner }) => owner)),
  );
  const lines = [
    '# The ingress controller writes this file, and overwrites changes to it.',
    'pid /tmp/nginx/nginx.pid;',
    'daemon off;',
    `worker_processes ${config['worker-processes']};`,
    ...block('events', ['worker_connections 16384;']),
    ...block('http', [
      ...httpDirectives(data),
      ...block('upstream upstream_balancer', [
        '# A placeholder. The controller passes the endpoints to the Lua code, without a reload.',
        'server 0.0.0.1;',
      ]),
      ...[...ingresses].flatMap((owner) =>
        rateLimitsOf(owner).map(
          ({ zone, rate }) => `limit_req_zone $limit_key zone=${zone}:5m rate=${rate};`,
        ),
      ),
      ...servers.flatMap((server) => [
        ...renderWwwRedirect(server, data),
        ...renderServer(server, data),
      ]),
      '# The backend for requests that match no Ingress.',
      ...block('server', [
        `listen ${ports.default} default_server;`,
        'access_log off;',
        'return 404;',
      ]),
    ]),
  ];
  return `${lines.join('\n')}\n`;
}

function httpDirectives({ config, nameServers }: TemplateData): string[] {
  const isOn = (key: string) => config[key] === 'true';
  return [
    `underscores_in_headers ${isOn('enable-underscores-in-headers') ? 'on' : 'off'};`,
    `ignore_invalid_headers ${isOn('ignore-invalid-headers') ? 'on' : 'off'};`,
    'client_body_temp_path /tmp/nginx/client-body;',
    ...['fastcgi', 'proxy', 'scgi', 'uwsgi'].map(
      (kind) => `${kind}_temp_path /tmp/nginx/${kind}-temp;`,
    ),
    'default_type text/html;',
    ...when(!isOn('server-tokens'), 'server_tokens off;', 'more_clear_headers Server;'),
    `log_format upstreaminfo '${config['log-format-upstream']?.replaceAll(/(?<!\\)'/g, "\\'")}';`,
    `access_log ${isOn('disable-access-log') ? 'off' : '/var/log/nginx/access.log upstreaminfo'};`,
    ...when(nameServers.length > 0, `resolver ${nameServers.join(' ')} valid=30s;`),
    `limit_req_status ${config['limit-req-status-code']};`,
    ...listOf(config['hide-headers']).map((name) => `proxy_hide_header ${name};`),
    ...when(
      isOn('use-forwarded-headers') || isOn('enable-real-ip'),
      `real_ip_header ${config['forwarded-for-header']};`,
      'real_ip_recursive on;',
      ...listOf(config['proxy-real-ip-cidr']).map((range) => `set_real_ip_from ${range};`),
    ),
    ...when(
      isOn('use-gzip'),
      'gzip on;',
      'gzip_vary on;',
      `gzip_comp_level ${config['gzip-level']};`,
      `gzip_min_length ${config['gzip-min-length']};`,
      `gzip_types ${config['gzip-types']};`,
    ),
  ];
}

function serverBlock(
  { host, aliases, ingresses }: Omit<NginxServer, 'locations'>,
  data: TemplateData,
  body: readonly string[],
): string[] {
  const ending = host === '_' ? ' default_server' : '';
  const certificate = data.certificateFile(host, ingresses);
  return [
    '',
    `## start server ${host}`,
    ...block('server', [
      `server_name ${[serverNameOf(host), ...aliases].map(quote).join(' ')};`,
      `listen ${data.ports.http}${ending};`,
      `listen ${data.ports.https}${ending} ssl;`,
      `ssl_certificate ${certificate};`,
      `ssl_certificate_key ${certificate};`,
      'set $req_id $request_id;',
      ...block('if ($http_x_request_id)', ['set $req_id $http_x_request_id;']),
      'set $proxy_upstream_name "-";',
      ...body,
    ]),
    `## end server ${host}`,
  ];
}

function renderServer(server: NginxServer, data: TemplateData): string[] {
  const { host, locations, ingresses } = server;
  const hasPatterns = locations.some(usesRegex);
  const hasTls = host !== '_' && ingresses.some(({ ingress }) => ingress.spec.tls?.length);
  const hasHealthz = host === '_' && !locations.some(({ path }) => path === '/healthz');
  return serverBlock(server, data, [
    ...locations.flatMap((location, index) =>
      renderLocation(location, { config: data.config, index, hasPatterns, hasTls }),
    ),
    ...when(hasHealthz, ...block('location /healthz', ['access_log off;', 'return 200;'])),
  ]);
}

/** `from-to-www-redirect`: a server for the host's other name, with or without `www.`. */
function renderWwwRedirect({ host, ingresses }: NginxServer, data: TemplateData): string[] {
  const from = host.startsWith('www.') ? host.slice(4) : `www.${host}`;
  const isWanted = ingresses.some(({ settings }) => settings['from-to-www-redirect'] === 'true');
  if (!isWanted || host === '_' || data.servers.some((one) => one.host === from)) return [];
  return serverBlock({ host: from, aliases: [], ingresses }, data, [
    ...block('if ($request_uri ~ "^(.*?)/?$")', [
      `return ${data.config['http-redirect-code']} $scheme://${host}:$server_port$1;`,
    ]),
  ]);
}

/** Returns a host's `server_name`. In an Ingress, unlike in nginx, `*` matches only one label. */
const serverNameOf = (host: string): string =>
  host.startsWith('*.') ? `~^[\\w-]+${host.slice(1).replaceAll('.', '\\.')}$` : host;
