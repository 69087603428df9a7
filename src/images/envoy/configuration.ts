/** Reads Envoy's bootstrap file. A setting that this file does not name is refused. */
import { isList, isObject, type Json } from '../../lib/json.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { ParseError } from '../../lib/parse-error.ts';
import { readYaml } from '../../lib/yaml/index.ts';

export interface Port {
  /** `host:port`. */
  readonly address: string;
  /** The paths of the access logs. */
  readonly logs: readonly string[];
}

export interface Route {
  readonly path: string;
  readonly isPrefix: boolean;
  readonly cluster: string;
}

export interface Listener extends Port {
  /** The paths of the files for TLS. A plain HTTP listener has none. */
  readonly keyPairs: readonly { readonly certificate: string; readonly key: string }[];
  readonly routes: readonly Route[];
}

export interface EnvoyConfig {
  readonly admin: Port | undefined;
  readonly listeners: readonly Listener[];
  /** The addresses of each cluster's endpoints. */
  readonly clusters: ReadonlyMap<string, readonly string[]>;
}

type Value = Json | undefined;

export function fail(reason: string): never {
  throw new ParseError(reason);
}

const refuse = (what: string): never => fail(formatNote('notSimulated', { what }));

/** The simulated values of the fields that choose a feature. */
const choices: Readonly<Record<string, RegExp>> = {
  '@type': /\.(HttpConnectionManager|Router|DownstreamTlsContext|(File|Stdout)AccessLog)$/,
  codec_type: /^(AUTO|HTTP1)$/i,
  lb_policy: /^ROUND_ROBIN$/i,
  protocol: /^TCP$/i,
  type: /^(STATIC|STRICT_DNS|LOGICAL_DNS)$/i,
};

/** Returns a mapping that has no fields other than the named ones. */
function fieldsOf<const Name extends string>(value: Value, ...names: Name[]): Record<Name, Value> {
  const mapping = value ?? {};
  if (!isObject(mapping)) fail(`expected a mapping with ${names.join(', ')}`);
  for (const [name, one] of Object.entries(mapping)) {
    if (!names.includes(name as Name)) refuse(`the field ${name}`);
    if (choices[name]?.test(textOf(one, name)) === false) refuse(`${name}: ${textOf(one, name)}`);
  }
  return mapping as Record<Name, Value>;
}

const fieldOf = (value: Value, name: string): Value => fieldsOf(value, name)[name];

const listOf = (value: Value): readonly Json[] => (isList(value) ? value : value ? [value] : []);

const textOf = (value: Value, name: string): string =>
  typeof value === 'string' || typeof value === 'number'
    ? String(value)
    : fail(`${name}: value is required`);

function onlyItemOf(value: Value, name: string): Json {
  const [first = fail(`${name}: value is required`), second] = listOf(value);
  return second === undefined ? first : refuse(`more than one item in ${name}`);
}

/** Returns the settings of a filter or another extension. Without any, its name selects it. */
function extensionOf(value: Value): Value {
  const { name, typed_config } = fieldsOf(value, 'name', 'typed_config');
  if (isObject(typed_config) && '@type' in typed_config) return typed_config;
  return textOf(name, 'name').endsWith('.router')
    ? typed_config
    : refuse(`${textOf(name, 'name')} without "@type"`);
}

function readAddress(value: Value, allowsName = false): string {
  const socket = fieldsOf(fieldOf(value, 'socket_address'), 'address', 'port_value', 'protocol');
  const host = textOf(socket.address, 'address');
  if (host.includes(':')) refuse('an IPv6 address');
  if (!allowsName && !/^\d+(\.\d+){3}$/.test(host)) fail(`malformed IP address: ${host}`);
  return `${host}:${textOf(socket.port_value, 'port_value')}`;
}

const readLogs = (value: Value): readonly string[] =>
  listOf(value).map((log) =>
    textOf(fieldsOf(extensionOf(log), '@type', 'path').path ?? '/dev/stdout', 'path'),
  );

function readAdmin(value: Value): Port {
  const admin = fieldsOf(value, 'address', 'access_log', 'access_log_path');
  const paths = listOf(admin.access_log_path).map((path) => textOf(path, 'access_log_path'));
  return { address: readAddress(admin.address), logs: [...paths, ...readLogs(admin.access_log)] };
}

function readKeyPairs(socket: Value): Listener['keyPairs'] {
  if (socket === undefined) return [];
  const context = fieldsOf(extensionOf(socket), '@type', 'common_tls_context').common_tls_context;
  const item = onlyItemOf(fieldOf(context, 'tls_certificates'), 'tls_certificates');
  const pair = fieldsOf(item, 'certificate_chain', 'private_key');
  const pathOf = (name: keyof typeof pair): string => textOf(fieldOf(pair[name], 'filename'), name);
  return [{ certificate: pathOf('certificate_chain'), key: pathOf('private_key') }];
}

function readRoutes(value: Value): readonly Route[] {
  const hosts = fieldsOf(value, 'name', 'virtual_hosts').virtual_hosts;
  const host = fieldsOf(onlyItemOf(hosts, 'virtual_hosts'), 'name', 'domains', 'routes');
  if (!listOf(host.domains).includes('*')) refuse('a virtual host without the domain "*"');
  return listOf(host.routes).map((item) => {
    const { match, route } = fieldsOf(item, 'name', 'match', 'route');
    const { prefix, path } = fieldsOf(match, 'prefix', 'path');
    const cluster = textOf(fieldOf(route, 'cluster'), 'cluster');
    return { path: textOf(prefix ?? path, 'match'), isPrefix: prefix !== undefined, cluster };
  });
}

function readListener(value: Value): Listener {
  const listener = fieldsOf(value, 'name', 'address', 'filter_chains', 'access_log');
  const chain = onlyItemOf(listener.filter_chains, 'filter_chains');
  const { filters, transport_socket } = fieldsOf(chain, 'filters', 'transport_socket');
  const manager = fieldsOf(
    extensionOf(onlyItemOf(filters, 'filters')),
    '@type',
    'stat_prefix',
    'codec_type',
    'route_config',
    'http_filters',
    'access_log',
  );
  fieldsOf(extensionOf(onlyItemOf(manager.http_filters, 'http_filters')), '@type');
  return {
    address: readAddress(listener.address),
    logs: [listener.access_log, manager.access_log].flatMap(readLogs),
    keyPairs: readKeyPairs(transport_socket),
    routes: readRoutes(manager.route_config),
  };
}

function readCluster(value: Value): readonly [string, readonly string[]] {
  const cluster = fieldsOf(
    value,
    'name',
    'type',
    'connect_timeout',
    'lb_policy',
    'load_assignment',
  );
  const usesDns = /DNS/i.test(textOf(cluster.type ?? 'STATIC', 'type'));
  const addresses = listOf(fieldsOf(cluster.load_assignment, 'cluster_name', 'endpoints').endpoints)
    .flatMap((group) => listOf(fieldOf(group, 'lb_endpoints')))
    .map((one) => readAddress(fieldOf(fieldOf(one, 'endpoint'), 'address'), usesDns));
  return [textOf(cluster.name, 'name'), addresses];
}

/** Throws a `ParseError` if the configuration is invalid or not simulated. */
export function parseEnvoyConfig(text: string): EnvoyConfig {
  const root = fieldsOf(readYaml(text) ?? fail('the file is empty'), 'admin', 'static_resources');
  const resources = fieldsOf(root.static_resources, 'listeners', 'clusters');
  const listeners = listOf(resources.listeners).map(readListener);
  const clusters = new Map(listOf(resources.clusters).map(readCluster));
  for (const { cluster } of listeners.flatMap(({ routes }) => routes))
    if (!clusters.has(cluster)) fail(`route: unknown cluster '${cluster}'`);
  return { admin: root.admin ? readAdmin(root.admin) : undefined, listeners, clusters };
}
