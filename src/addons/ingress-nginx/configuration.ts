/**
 * Renders nginx.conf from the Ingresses. Upstream: rootfs/etc/nginx/template/nginx.tmpl,
 * template.go. This version is shorter, and lists backends in `upstream` blocks, where the real
 * controller passes them to Lua.
 */
import {
  nginxAnnotation,
  type IngressSources,
  endpointsOf,
  usesRegex,
  type NginxLocation,
  type NginxServer,
  getBackendServers,
  upstreamName,
} from './routes.ts';

export const fakeCertificate = '/etc/ingress-controller/ssl/default-fake-certificate.pem';

const head = `
# Made by the ingress controller: what is changed here does not stay.
pid /tmp/nginx/nginx.pid;
daemon off;
worker_processes auto;

events {
    worker_connections 16384;
}

http {
    client_body_temp_path /tmp/nginx/client-body;
    fastcgi_temp_path /tmp/nginx/fastcgi-temp;
    proxy_temp_path /tmp/nginx/proxy-temp;
    scgi_temp_path /tmp/nginx/scgi-temp;
    uwsgi_temp_path /tmp/nginx/uwsgi-temp;
    server_tokens off;
    default_type text/html;

    log_format upstreaminfo '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
        '"$http_referer" "$http_user_agent" $request_length $request_time [$proxy_upstream_name] '
        '[$proxy_alternative_upstream_name] $upstream_addr $upstream_response_length '
        '$upstream_response_time $upstream_status $req_id';
    access_log /var/log/nginx/access.log upstreaminfo;

    proxy_connect_timeout 5s;
    proxy_read_timeout 60s;
    proxy_set_header Host $host;
    proxy_set_header X-Request-ID $req_id;
    proxy_set_header X-Real-IP $remote_addr;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Forwarded-Host $host;
    proxy_set_header X-Forwarded-Port $server_port;
    proxy_set_header X-Forwarded-Proto $scheme;
    proxy_set_header X-Forwarded-Scheme $scheme;
    proxy_set_header X-Scheme $scheme;
`;

export interface RenderedConfig {
  readonly text: string;
  /** The configuration without the endpoints, which change with the Pods. */
  readonly withoutEndpoints: string;
}

export function renderNginxConfig(cluster: IngressSources): RenderedConfig {
  const servers = getBackendServers(cluster);
  const upstreams = new Map<string, readonly string[]>();
  for (const { locations } of servers) {
    for (const one of locations) upstreams.set(upstreamName(one), endpointsOf(cluster, one));
  }
  const bodies = servers.map((server) => renderServer(server, upstreams));
  const pools = [...upstreams].filter(([, endpoints]) => endpoints.length > 0).map(renderUpstream);
  const withoutEndpoints = servers.map((server) => renderServer(server)).join('');
  return { text: `${head}${[...pools, ...bodies].join('')}}\n`, withoutEndpoints };
}

const renderUpstream = ([name, endpoints]: readonly [string, readonly string[]]): string =>
  `\n    upstream ${name} {\n${endpoints.map((one) => `        server ${one};\n`).join('')}    }\n`;

function renderServer(
  server: NginxServer,
  upstreams?: ReadonlyMap<string, readonly string[]>,
): string {
  const { host, locations, certificate = fakeCertificate, redirectsToHttps } = server;
  const ending = host === '_' ? ' default_server' : '';
  const hasPatterns = locations.some(usesRegex);
  return `
    ## start server ${host}
    server {
        server_name ${host};
        listen 80${ending};
        listen 443${ending} ssl;
        ssl_certificate ${certificate};
        ssl_certificate_key ${certificate};
        set $req_id $request_id;
        set $proxy_upstream_name "-";
${redirectsToHttps ? '        if ($scheme = http) {\n            return 308 https://$host$request_uri;\n        }\n' : ''}${locations
    .map((one) => renderLocation(one, hasPatterns, upstreams?.get(upstreamName(one))))
    .join('')}${
    locations.some(({ path }) => path === '/')
      ? ''
      : '        location / {\n            return 404;\n        }\n'
  }    }
    ## end server ${host}
`;
}

const quoted = (text: string): string => text.replaceAll(/[\\"]/g, '\\$&');

function locationMatcher({ path, pathType }: NginxLocation, hasPatterns: boolean): string {
  if (hasPatterns) return `~* "^${quoted(path)}"`;
  return `${pathType === 'Exact' ? '= ' : ''}"${quoted(path)}"`;
}

function renderLocation(
  location: NginxLocation,
  hasPatterns: boolean,
  endpoints: readonly string[] | undefined,
): string {
  const { ingress, path, service } = location;
  const name = upstreamName(location);
  const target = nginxAnnotation(ingress, 'rewrite-target');
  const rewrite =
    target === '' || target === path ? '' : `rewrite "(?i)${quoted(path)}" ${target} break;\n`;
  const pass = endpoints?.length === 0 ? 'return 503;' : `proxy_pass http://${name};`;
  const lines = [
    `set $namespace "${ingress.metadata.namespace}";`,
    `set $ingress_name "${ingress.metadata.name}";`,
    `set $service_name "${service.name}";`,
    `set $proxy_upstream_name "${name}";`,
    ...(rewrite === '' ? [] : [rewrite.trimEnd()]),
    pass,
  ];
  return `        location ${locationMatcher(location, hasPatterns)} {\n${lines
    .map((line) => `            ${line}\n`)
    .join('')}        }\n`;
}
