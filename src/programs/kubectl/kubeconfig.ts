/**
 * Loads kubeconfig files: their search path, merging, flag overrides, and the in-cluster fallback.
 * Follows client-go tools/clientcmd.
 */
import { memoize } from '../../lib/memoize.ts';
import { type Json, type JsonObject, isList, isObject } from '../../lib/json.ts';
import { type Process, normalizePath } from '../../host/index.ts';
import { type Credential, type VerifyOptions } from '../../k8s/client/index.ts';
import { loadTls } from './client-tls.ts';
import { cmdError } from './errors.ts';
import { CommandError } from '../../lib/command-error.ts';
import { decodeYaml } from './manifest/decode.ts';
import type { GlobalFlags } from './command.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { proxyFor } from '../../host/runtime/containerd/resolver.ts';
import { isOnLaptop } from '../../host/files/laptop-files.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

/** A named entry of a kubeconfig's clusters, contexts or users. */
export interface NamedEntry {
  readonly name: string;
  readonly value: JsonObject;
  /** The file that the entry came from. */
  readonly origin?: string;
}

/** One or more kubeconfig files, merged. */
export interface Kubeconfig {
  readonly clusters: readonly NamedEntry[];
  readonly contexts: readonly NamedEntry[];
  readonly users: readonly NamedEntry[];
  readonly currentContext: string;
}

/** The server, credentials and namespace that a client uses. */
export interface ClientSettings {
  /** `https://192.168.56.10:6443`. */
  readonly server: string;
  readonly credential: Credential | undefined;
  readonly trust?: VerifyOptions | undefined;
  /** The proxy's URL, from the kubeconfig or the environment. */
  readonly proxy?: string | undefined;
  readonly namespace: string;
  /** Whether a flag set the namespace. If so, manifests must not name another. */
  readonly isNamespaceGiven: boolean;
  readonly impersonate: Readonly<Record<string, string>>;
  /** A setting that is not simulated. Commands that need no connection still work. */
  readonly notSimulated?: string | undefined;
}

export const emptyConfig: Kubeconfig = {
  clusters: [],
  contexts: [],
  users: [],
  currentContext: '',
};

export const homeOf = ({ env, user }: Process): string =>
  env['HOME'] ?? (user === 'root' ? '/root' : `/home/${user}`);

/**
 * Simplified (Linux; note sudoHome): On the laptop, sudo keeps the user's home directory and variables.
 */
function noteSudoHome(process: Process): void {
  if (process.user === 'root' && isOnLaptop(process) && homeOf(process) !== '/root')
    showNote(process, 'sudoHome');
}

/** The files that kubectl reads, in order of precedence. */
export function configPaths(process: Process, flag: string): readonly string[] {
  if (flag !== '') return [normalizePath(flag, process.cwd)];
  const listed = (process.env['KUBECONFIG'] ?? '').split(':').filter((path) => path !== '');
  if (listed.length > 0) return listed.map((path) => normalizePath(path, process.cwd));
  noteSudoHome(process);
  return [`${homeOf(process)}/.kube/config`];
}

/**
 * Loads the merged kubeconfig. A missing file counts as empty, unless the flag names it.
 * @param isLenient the flag's file may be missing too (`kubectl config` creates it).
 */
export function loadConfig(
  process: Process,
  flag: string,
  isLenient = false,
  decode?: DecodeText,
): Kubeconfig {
  let config = emptyConfig;
  for (const path of configPaths(process, flag)) {
    if (process.files.isUnreadable(path)) {
      throw cmdError(`error loading config file "${path}": open ${path}: permission denied`);
    }
    const text = process.files.read(path);
    if (text === undefined) {
      if (flag !== '' && flag !== '/dev/null' && !isLenient)
        throw cmdError(`stat ${flag}: no such file or directory`);
      continue;
    }
    config = merge(config, readConfig(text, path, shownPath(process, flag, path), decode));
  }
  return config;
}

/** Returns a path as the user gave it, for messages. */
export function shownPath(process: Process, flag: string, path: string): string {
  if (flag !== '') return flag;
  const listed = (process.env['KUBECONFIG'] ?? '').split(':');
  return listed.find((one) => one !== '' && normalizePath(one, process.cwd) === path) ?? path;
}

type DecodeText = (text: string) => ReturnType<typeof decodeYaml>;

/** For callers that only read: nearly every command has the same kubeconfig as the one before. */
const decodeShared = memoize((text) => decodeYaml(text));

/** Parses one kubeconfig file. `shown` is its name in error messages. */
export function readConfig(
  text: string,
  path: string,
  shown = path,
  decode: DecodeText = decodeYaml,
): Kubeconfig {
  const { value: data, problem } = decode(text);
  const why = problem ?? shapeProblem(data);
  if (why !== undefined)
    throw cmdError(`error loading config file ${JSON.stringify(shown)}: ${why}`);
  if (typeof data !== 'object' || data === null) return emptyConfig;
  const file = data as JsonObject;
  return {
    clusters: entries(file['clusters'], 'cluster', path),
    contexts: entries(file['contexts'], 'context', path),
    users: entries(file['users'], 'user', path),
    currentContext: typeof file['current-context'] === 'string' ? file['current-context'] : '',
  };
}

/** Returns client-go's decoding error if the document is not a Config. */
function shapeProblem(data: Json | undefined): string | undefined {
  if (data === undefined || data === null) return undefined;
  if (typeof data !== 'object' || Array.isArray(data)) {
    const what = Array.isArray(data) ? 'array' : typeof data;
    return (
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${what} into Go value ` +
      'of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; ' +
      'Kind string "json:\\"kind,omitempty\\"" }'
    );
  }
  const { kind = 'Config', apiVersion = 'v1' } = data as JsonObject;
  if (kind === 'Config' && apiVersion === 'v1') return undefined;
  return (
    `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} ` +
    'in scheme "k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50"'
  );
}

function entries(list: Json | undefined, key: string, origin: string): readonly NamedEntry[] {
  if (!Array.isArray(list)) return [];
  return (list as readonly JsonObject[]).map((entry) => ({
    name: String(entry['name']),
    value: (entry[key] ?? {}) as JsonObject,
    origin,
  }));
}

/** Merges two configs. The first to set a value wins. */
const merge = (a: Kubeconfig, b: Kubeconfig): Kubeconfig => ({
  clusters: mergeEntries(a.clusters, b.clusters),
  contexts: mergeEntries(a.contexts, b.contexts),
  users: mergeEntries(a.users, b.users),
  currentContext: a.currentContext === '' ? b.currentContext : a.currentContext,
});

const mergeEntries = (
  a: readonly NamedEntry[],
  b: readonly NamedEntry[],
): readonly NamedEntry[] => [
  ...a,
  ...b.filter(({ name }) => !a.some((other) => other.name === name)),
];

const find = (list: readonly NamedEntry[], name: string): JsonObject | undefined =>
  list.find((entry) => entry.name === name)?.value;

const textOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');

/** Resolves the client settings from the kubeconfig and the flags. */
export function clientSettings(process: Process, flags: GlobalFlags): ClientSettings {
  const config = loadConfig(process, flags.kubeconfig, false, decodeShared);
  const contextName = flags.context === '' ? config.currentContext : flags.context;
  const context = find(config.contexts, contextName);
  if (context === undefined && contextName !== '') {
    const isEmpty = config.contexts.length + config.clusters.length + config.users.length === 0;
    throw isEmpty
      ? cmdError(`context ${JSON.stringify(contextName)} does not exist`)
      : new CommandError(
          `Error in configuration: context was not found for specified context: ${contextName}`,
        );
  }
  const clusterName = flags.cluster === '' ? textOf(context?.['cluster']) : flags.cluster;
  const userName = flags.user === '' ? textOf(context?.['user']) : flags.user;
  const cluster = find(config.clusters, clusterName);
  const user = find(config.users, userName);
  if (user === undefined && flags.user !== '') {
    throw cmdError(`auth info ${JSON.stringify(userName)} does not exist`);
  }
  if (cluster === undefined && flags.cluster !== '') {
    const isEmpty = config.clusters.length === 0;
    throw cmdError(
      isEmpty
        ? `cluster ${JSON.stringify(clusterName)} does not exist`
        : `no server found for cluster ${JSON.stringify(clusterName)}`,
    );
  }
  checkTimeout(flags['request-timeout']);
  const inCluster =
    cluster === undefined && flags.server === '' ? inClusterSettings(process) : undefined;
  const namespace = flags.namespace === '' ? textOf(context?.['namespace']) : flags.namespace;
  const server = serverOf(flags.server || textOf(cluster?.['server']) || inCluster?.server || '');
  const entry = (list: readonly NamedEntry[], name: string) =>
    list.find((one) => one.name === name) ?? { name, value: {} };
  const { trust, certificate } = loadTls(process, flags, {
    server,
    cluster: entry(config.clusters, clusterName),
    user: entry(config.users, userName),
  });
  const authInfo = entry(config.users, userName);
  const token = tokenOf(process, flags, authInfo);
  const hasCredential = certificate !== undefined || token !== '';
  return {
    server,
    trust: inCluster === undefined ? trust : undefined,
    // The API server looks at the certificate first, so a token beside it has no effect.
    credential: certificate ?? (token === '' ? inCluster?.credential : { type: 'token', token }),
    proxy: textOf(cluster?.['proxy-url']) || proxyInEnvironment(process, server),
    namespace: namespace || inCluster?.namespace || 'default',
    isNamespaceGiven: flags.namespace !== '',
    impersonate: impersonation(flags, authInfo),
    notSimulated: findNotSimulated(server, cluster, hasCredential ? undefined : user),
  };
}

function proxyInEnvironment({ env }: Process, server: string): string | undefined {
  const scheme = server.startsWith('https:') ? 'https' : 'http';
  if (proxyFor(env, { scheme, host: server.split('/')[2] ?? '' }) === undefined) return undefined;
  return env[`${scheme.toUpperCase()}_PROXY`] || env[`${scheme}_proxy`];
}

function checkTimeout(timeout: string): void {
  if (!/^\d+$/.test(timeout) && parseGoDuration(timeout) === undefined) {
    throw cmdError(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer ' +
        'followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    );
  }
}

/** Returns the bearer token: the flag, or else the content of `tokenFile`, or else `token`. */
function tokenOf(
  { files }: Process,
  flags: GlobalFlags,
  { name, value, origin = '/' }: NamedEntry,
): string {
  const token = flags.token || textOf(value['token']);
  if (
    token !== '' &&
    (flags.username || flags.password || value['username'] || value['password'])
  ) {
    throw cmdError(
      `more than one authentication method found for ${name}; ` +
        'found [token basicAuth], only one is allowed',
    );
  }
  const file = textOf(value['tokenFile']);
  if (file === '' || flags.token !== '') return token;
  const path = normalizePath(file, normalizePath('..', origin));
  const isDenied = files.isUnreadable(path);
  const text = isDenied ? undefined : files.read(path);
  if (text !== undefined || token !== '') return text?.trim() ?? token;
  throw cmdError(`open ${path}: ${isDenied ? 'permission denied' : 'no such file or directory'}`);
}

/** Names the first connection setting that is not simulated. */
function findNotSimulated(
  server: string,
  cluster: JsonObject = {},
  user: JsonObject = {},
): string | undefined {
  if (/^https?:\/\/[^/]*\/./.test(server)) return 'a server URL with a path';
  if (/^(?!socks5h?:)./.test(textOf(cluster['proxy-url'])))
    return 'a proxy-url other than socks5://';
  const field = ['exec', 'auth-provider'].find((name) => user[name]);
  return field && `the kubeconfig field "${field}"`;
}

function serverOf(text: string): string {
  if (text === '') return 'http://localhost:8080';
  return /^https?:\/\//.test(text) ? text.replace(/\/$/, '') : `http://${text}`;
}

/** Reads the in-cluster settings from the service account (client-go rest.InClusterConfig). */
function inClusterSettings(process: Process) {
  const host = process.env['KUBERNETES_SERVICE_HOST'];
  const directory = '/var/run/secrets/kubernetes.io/serviceaccount';
  const token = process.files.read(`${directory}/token`);
  if (host === undefined || token === undefined) return undefined;
  return {
    server: `https://${host}:${process.env['KUBERNETES_SERVICE_PORT'] ?? '443'}`,
    credential: { type: 'token', token: token.trim() } satisfies Credential,
    namespace: process.files.read(`${directory}/namespace`) ?? '',
  };
}

const textsOf = (value: Json | undefined): readonly string[] =>
  isList(value) ? value.map(textOf) : [];

/** Groups the values of `--as-user-extra KEY=VALUE` by key. Returns undefined without the flag. */
function parseUserExtra(pairs: readonly string[] = []): JsonObject | undefined {
  const values = new Map<string, readonly string[]>();
  for (const pair of pairs) {
    const [key = '', ...value] = pair.split('=');
    if (value.length > 0) values.set(key, [...(values.get(key) ?? []), value.join('=')]);
  }
  return pairs.length === 0 ? undefined : Object.fromEntries(values);
}

/** Returns the impersonation headers. Each flag overrides its field in the kubeconfig. */
function impersonation(
  flags: GlobalFlags,
  { name, value }: NamedEntry,
): Readonly<Record<string, string>> {
  const extra = parseUserExtra(flags['as-user-extra']) ?? value['as-user-extra'];
  const groups = flags['as-group'].length > 0 ? flags['as-group'] : textsOf(value['as-groups']);
  const user = flags.as || textOf(value['as']);
  const headers = [
    ['impersonate-user', user] as const,
    ['impersonate-group', groups.join('\n')] as const,
    ['impersonate-uid', flags['as-uid'] || textOf(value['as-uid'])] as const,
    ...Object.entries(isObject(extra) ? extra : {}).map(
      ([key, values]) =>
        [
          `impersonate-extra-${encodeURIComponent(key).toLowerCase()}`,
          textsOf(values).join('\n'),
        ] as const,
    ),
  ].filter(([, text]) => text !== '');
  if (user === '' && headers.length + groups.length > 0)
    throw cmdError(`requesting uid, groups or user-extra for ${name} without impersonating a user`);
  return Object.fromEntries(headers);
}
