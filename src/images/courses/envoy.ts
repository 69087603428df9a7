/** Envoy as Kubernetes in Action configures it: an admin port, and a TLS listener in front of one server. */
import type { ImageFields, PageRow, Row } from '../described/description.ts';

/** The smallest configuration of this kind. Others may differ in addresses, file names and logs. */
export const envoyConfiguration = `admin:
  access_log_path: /tmp/envoy.admin.log
  address: { socket_address: { address: 0.0.0.0, port_value: 9901 } }
static_resources:
  listeners:
  - address: { socket_address: { address: 0.0.0.0, port_value: 8443 } }
    filter_chains:
    - transport_socket:
        name: envoy.transport_sockets.tls
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext
          common_tls_context:
            tls_certificates:
            - certificate_chain: { filename: /etc/certs/example-com.crt }
              private_key: { filename: /etc/certs/example-com.key }
      filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          stat_prefix: https
          route_config:
            virtual_hosts:
            - name: all
              domains: ["*"]
              routes:
              - { match: { prefix: / }, route: { cluster: app } }
          http_filters:
          - name: envoy.filters.http.router
            typed_config:
              "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router
  clusters:
  - name: app
    load_assignment:
      cluster_name: app
      endpoints:
      - lb_endpoints:
        - endpoint:
            address: { socket_address: { address: 127.0.0.1, port_value: 8080 } }
`;

/** An outline is the list of a configuration's keys and filters, without the optional keys. */
const outlineWord = 'domains: \\[\\*\\]|prefix: / |envoy\\.filters[a-z_.]+|[a-z_]+:';
const optionalKey =
  '^(name|type|typed_config|protocol|path|access_log|access_log_path|connect_timeout):';
const outline = (envoyConfiguration.replaceAll('"', '').match(new RegExp(outlineWord, 'g')) ?? [])
  .filter((word) => !new RegExp(optionalKey).test(word))
  .join('')
  .replace('*', '');

/** Sets a variable to the value of the nth key that matches. An address gets its port. */
const readValue = (name: string, pattern: string, nth: number): Row => ({
  run: `echo "$text" | grep -oE '${pattern}: [^ ]+' | sed -n '${nth}{s/ port_value: /:/;s/.* //;p;}'`,
  set: { [name]: '${result}' },
});
const address = 'address: [^ ]+ port_value';

const critical = (reason: string): Row => ({
  log: `[\${time}][1][critical][main] error initializing config '\${config}': ${reason}`,
  exit: 1,
});
const badKey = critical('Failed to load incomplete private key from path: ${key}');

const onAdminPort = (row: PageRow): PageRow => ({
  ...row,
  if: { ...row.if, port: '${adminPort}' },
});

const adminPages: readonly PageRow[] = [
  {
    path: '/healthcheck/fail|/healthcheck/ok|/quitquitquit',
    unless: { method: 'POST' },
    status: 405,
    body: 'Method ${method} not allowed, POST required.\n',
  },
  { path: '/healthcheck/fail', set: { readyStatus: '503' }, body: 'OK\n' },
  { path: '/healthcheck/ok', set: { readyStatus: '200' }, body: 'OK\n' },
  { path: '/quitquitquit', body: 'OK\n', exit: 0 },
  {
    path: '/ready',
    if: { adminLog: '?*' },
    run: 'echo "[$time] \\"$method $url HTTP/1.1\\" $readyStatus \\"$client\\" \\"$header_user_agent\\"" >> "$adminLog"',
    onError: {},
  },
  { path: '/ready', if: { readyStatus: '503' }, status: 503, body: 'DRAINING\n' },
  { path: '/ready', body: 'LIVE\n' },
  {
    path: '/',
    body: `<title>Envoy Admin</title>
<h1>Envoy Admin</h1>
<p><a href="/ready">/ready</a> has status \${readyStatus}.</p>
${['healthcheck/fail', 'healthcheck/ok', 'quitquitquit'].map((path) => `<form method="post" action="/${path}"><p><button>${path}</button></p></form>\n`).join('')}`,
  },
];

export const envoy: ImageFields = {
  base: 'ubuntu:22.04',
  size: '60M',
  memory: '16Mi',
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['envoy', '-c', '/etc/envoy/envoy.yaml'],
  program: ['envoy'],
  files: {
    '/docker-entrypoint.sh': `#!/bin/sh
[ "$(id -u)" = 0 ] && export ENVOY_UID="\${ENVOY_UID:-101}"
case $1 in -*) exec envoy "$@" ;; *) exec "$@" ;; esac
`,
    '/etc/envoy/envoy.yaml': '# The real file has a proxy for a site on the internet.\n',
  },
  flags: { '-c': 'config', '--config-path': 'config' },
  defaults: { readyStatus: '200', ENVOY_GID: '101' },
  ports: ['${admin}'],
  httpsPorts: ['${listener}'],
  start: [
    { run: 'test -r "$config"', onError: critical('Invalid path: ${config}') },
    { run: `sed 's/#.*//' "$config" | tr -d "\\"'" | tr -s '{},\\r\\n' ' '`, as: 'text' },
    { run: `echo "$text" | grep -oE '${outlineWord}' | grep -vE '${optionalKey}' | tr -d '*\\n'` },
    {
      unless: { result: outline },
      notSimulated: 'an Envoy configuration other than the TLS proxy of Kubernetes in Action',
      exit: 1,
    },
    readValue('admin', address, 1),
    readValue('listener', address, 2),
    readValue('upstream', address, 3),
    readValue('adminPort', 'port_value', 1),
    readValue('certificate', 'filename', 1),
    readValue('key', 'filename', 2),
    readValue('cluster', ' cluster', 1),
    { ...readValue('adminLog', 'path', 1), if: { text: '*path: *listeners:*' } },
    { if: { text: '*listeners:*path: /dev/stdout *' }, set: { logsRequests: 'true' } },
    {
      unless: { text: '*clusters:* name: ${cluster} *' },
      ...critical("route: unknown cluster '${cluster}'"),
    },
    { run: 'test -f "$certificate"', onError: critical('Invalid path: ${certificate}') },
    { run: 'test -f "$key"', onError: critical('Invalid path: ${key}') },
    { run: `test -r "$key" && stat -Lc '%A %u %g' "$key"`, onError: badKey },
    // Since 1.15, the real entry point changes from root to this user.
    { if: { tag: 'v1.12*|v1.13*|v1.14*' }, set: { ENVOY_UID: '0' } },
    {
      if: { ENVOY_UID: '>0' },
      unless: { result: '???????r*|????r* ${ENVOY_GID}|* ${ENVOY_UID} *' },
      ...badKey,
    },
    { log: '[${time}][1][info][admin] admin address: ${admin}' },
    { log: '[${time}][1][info][main] starting main dispatch loop' },
  ],
  pages: [
    ...adminPages.map(onAdminPort),
    {
      if: { logsRequests: 'true' },
      unless: { port: '${adminPort}' },
      log: '[${time}] connection from ${client}',
    },
    {
      unless: { port: '${adminPort}' },
      proxy: 'http://${upstream}${url}',
      onError: {
        status: 503,
        body: 'upstream connect error or disconnect/reset before headers. reset reason: ${result}\n',
      },
    },
  ],
  stop: [{ log: '[${time}][1][warning][main] caught ENVOY_SIGTERM' }],
};
