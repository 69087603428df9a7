/** The context of a kubectl command: its process, flags, server connection and output. */
import { memoize } from '../../lib/memoize.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type Process, normalizePath } from '../../host/index.ts';
import {
  type ApiRequest,
  type ApiResponse,
  type Method,
  type Reason,
  discoveryAccept,
  staleVersions,
  releaseOf,
} from '../../k8s/client/index.ts';
import { klogHeader } from '../../k8s/client/klog.ts';
import { ServerConnection, type Stream } from './connection.ts';
import {
  type Resource,
  expandCategory,
  findResource,
  resourcePath,
  readDiscovery,
} from './discovery.ts';
import { describeRequest, ConnectionError, responseError, cmdError } from './errors.ts';
import { type ClientSettings, clientSettings, configPaths, homeOf } from './kubeconfig.ts';
import { withChangeCause } from './record.ts';
import { logRequest, logResponse, logStart } from './verbose.ts';
import { checkSameVersion } from './client-version.ts';
import type { GlobalFlags } from './command.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { holdServerNotes } from './server-notes.ts';
import type { Difference } from '../../lib/kubernetes/differences.ts';
import { userAgentOf } from '../../lib/kubernetes/builds.ts';
import { differencesOf } from './release.ts';
import { noteNewerKind } from './newer-api.ts';
import { readUrl } from '../../host/notes/missing-files.ts';
import { noteOptionalApi } from './optional-apis.ts';
import { resolveUrl } from '../../lib/web/resolve-url.ts';

/** Returns the simulated internet's manifest at a URL, if there is one. */
export type FetchUrl = (url: string) => string | undefined;

type Query = Readonly<Record<string, string | readonly string[] | undefined>>;

/** An API request. Most parts are optional. */
export interface RequestOptions {
  readonly method?: Method;
  readonly path: string;
  readonly query?: Query;
  readonly accept?: string;
  readonly contentType?: string;
  /** `--raw`: the path is not a resource that the client knows. */
  readonly isRaw?: boolean;
  /** The number of redirects that have led to this request. */
  readonly redirects?: number;
  /** Additional headers. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Json;
  readonly because?: Reason;
}

/** The resource and namespace in which an object is created. */
interface CreateTarget {
  readonly resource: Resource;
  readonly namespace: string;
}

/** Discovery results are cached for six hours, as in client-go. */
const cacheMs = 6 * 3_600_000;

const parseDiscoveryCache = memoize(
  (text) => JSON.parse(text) as { readonly at: number; readonly resources: readonly Resource[] },
);

export class Context {
  readonly process: Process;
  readonly flags: GlobalFlags;
  readonly fetchUrl: FetchUrl;
  /** The command line as typed, recorded as the reason for requests in the trace. */
  readonly commandLine: string;
  private knownSettings: ClientSettings | undefined;
  private knownConnection: ServerConnection | undefined;
  /** The change-cause annotation that `--record` adds to every write. */
  changeCause: string | undefined;
  private known: readonly Resource[] | undefined;
  private isFresh = false;
  private readonly logged = new Set<string>();
  private hasLoggedStart = false;
  private hasMatchedVersion = false;
  private readonly warned = new Set<string>();

  constructor(process: Process, flags: GlobalFlags) {
    this.process = process;
    this.flags = flags;
    this.fetchUrl = (url) => readUrl(process, url);
    this.commandLine = process.args.map(shellQuote).join(' ');
  }

  get settings(): ClientSettings {
    return (this.knownSettings ??= clientSettings(this.process, this.flags));
  }

  /** kubectl's own release, which may differ from the server's. */
  get release(): string {
    return releaseOf(this.process);
  }

  /** Whether kubectl's own release has a difference. */
  has(difference: Difference): boolean {
    return differencesOf(this.process)(difference);
  }

  get namespace(): string {
    return this.settings.namespace;
  }

  get connection(): ServerConnection {
    return (this.knownConnection ??= new ServerConnection(this.process, this.settings));
  }

  /** Simulated milliseconds since 1970. */
  get nowMs(): number {
    return this.process.site.clock;
  }

  print(text: string): void {
    this.process.print(text);
  }

  printError(text: string): void {
    this.process.printError(text);
  }

  close(): void {
    this.knownConnection?.close();
  }

  /** Sends a request and returns the response's body. Throws a ServerError for an error status. */
  *request(options: RequestOptions): Coroutine<JsonObject> {
    const { changeCause: cause } = this;
    if (cause === undefined || options.body === undefined || Array.isArray(options.body)) {
      return (yield* this.rawRequest(options)) as JsonObject;
    }
    if (!options.path.endsWith('/scale')) {
      const body = withChangeCause(options.body as JsonObject, cause);
      return (yield* this.rawRequest({ ...options, body })) as JsonObject;
    }
    const scaled = yield* this.rawRequest(options);
    const path = options.path.replace(/\/scale$/, '');
    const contentType = 'application/merge-patch+json';
    yield* this.rawRequest({
      method: 'PATCH',
      path,
      contentType,
      body: withChangeCause({}, cause),
    });
    return scaled as JsonObject;
  }

  /** Creates an object, dropping any resourceVersion that it has. */
  *create(
    { resource, namespace }: CreateTarget,
    object: JsonObject,
    query: Query,
  ): Coroutine<JsonObject> {
    const { resourceVersion: _, ...metadata } = (object['metadata'] ?? {}) as JsonObject;
    const body = { ...object, metadata };
    return yield* this.request({
      method: 'POST',
      path: resourcePath(resource, namespace),
      body,
      query,
    });
  }

  /** Like `request`, but the body may be text. */
  *rawRequest(options: RequestOptions): Coroutine<Json> {
    yield* this.matchServerVersion();
    const request = this.requestOf(options);
    const since = this.logRequestStart(request);
    const response = yield* this.connection.call(request, timeoutOf(this.flags));
    logResponse(this, request, { response, ms: this.process.site.now - since });
    this.warn(response.headers?.['warning']);
    holdServerNotes(this.process, response);
    if (response.status >= 400) {
      const asked = options.isRaw === true ? '' : describeRequest(request.method, request.path);
      throw responseError(response, asked);
    }
    const next = followRedirect(options, response);
    return next === undefined ? response.body : yield* this.rawRequest(next);
  }

  /** Opens a streaming response. */
  *stream(options: RequestOptions): Coroutine<Stream> {
    yield* this.matchServerVersion();
    const request = this.requestOf(options);
    const since = this.logRequestStart(request);
    const stream = yield* this.connection.open(request, timeoutOf(this.flags));
    logResponse(this, request, { response: stream.response, ms: this.process.site.now - since });
    this.warn(stream.response.headers?.['warning']);
    if (stream.response.status >= 400) {
      const asked = options.isRaw === true ? '' : describeRequest(request.method, request.path);
      throw responseError(stream.response, asked);
    }
    return stream;
  }

  /** With `--match-server-version`, throws before the first request if the versions differ. */
  private *matchServerVersion(): Coroutine {
    if (!this.flags['match-server-version'] || this.hasMatchedVersion) return;
    this.hasMatchedVersion = true;
    checkSameVersion(this.process, yield* this.request({ path: '/version' }));
  }

  /** Logs a request, after the startup lines if it is the first. Returns the start time. */
  private logRequestStart(request: ApiRequest): number {
    if (!this.hasLoggedStart) logStart(this, configPaths(this.process, this.flags.kubeconfig));
    this.hasLoggedStart = true;
    logRequest(this, request, userAgentOf('kubectl', this.release));
    return this.process.site.now;
  }

  private requestOf(options: RequestOptions) {
    const { method = 'GET', path, query, accept, contentType, body, because } = options;
    const known = Object.entries(query ?? {}).filter(([, value]) => value !== undefined);
    return {
      method,
      path,
      query: Object.fromEntries(known) as Readonly<Record<string, string>>,
      headers: {
        accept: accept ?? 'application/json',
        ...(body === undefined ? {} : { 'content-type': contentType ?? 'application/json' }),
        ...options.headers,
      },
      ...(body === undefined ? {} : { body }),
      because: because ?? ['{}', this.commandLine],
    } satisfies ApiRequest;
  }

  private warn(header: string | undefined): void {
    if (header === undefined) return;
    for (const [, text] of header.matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)) {
      const warning = (text ?? '').replace(/\\(.)/g, '$1');
      if (this.warned.has(warning)) continue;
      this.warned.add(warning);
      this.printError(`Warning: ${warning}\n`);
    }
  }

  /** With `--warnings-as-errors`, throws if the server sent any warnings. */
  checkWarnings(): void {
    const { size: warnings } = this.warned;
    if (!this.flags['warnings-as-errors'] || warnings === 0) return;
    throw cmdError(`${warnings} warning${warnings === 1 ? '' : 's'} received`);
  }

  /** Returns the server's resources, from the cache if it is fresh. */
  *resources(): Coroutine<readonly Resource[]> {
    return (this.known ??= this.cached() ?? (yield* this.discover()));
  }

  /** Resolves a resource name. If the cache does not have it, runs discovery again. */
  *resource(word: string): Coroutine<Resource> {
    const found = yield* this.lookUp((resources) => findResource(resources, word));
    if (found !== undefined) return found;
    const [name = ''] = word.split('.');
    throw cmdError(`the server doesn't have a resource type ${JSON.stringify(name)}`);
  }

  /** Calls `find` on the resources, and retries after discovery if the cache may be stale. */
  *lookUp<T>(find: (resources: readonly Resource[]) => T | undefined): Coroutine<T | undefined> {
    const found = find(yield* this.resources());
    if (found !== undefined) return found;
    const fresh = this.isFresh ? undefined : find((this.known = yield* this.discover()));
    if (fresh === undefined && !noteNewerKind(this.process, this.connection.serverRelease, find))
      noteOptionalApi(this.process, this.known ?? [], find);
    return fresh;
  }

  /** Expands a category into its resources. Any other word is returned as is. */
  *expand(word: string): Coroutine<readonly string[]> {
    return expandCategory(yield* this.resources(), word);
  }

  private get cachePath(): string {
    const host = this.connection.host.replace(/[^\w.]/g, '_');
    const { process, flags } = this;
    const folder = flags['cache-dir'].replace(/^\$HOME/, homeOf(process));
    return normalizePath(`${folder}/discovery/${host}/servergroups.json`, process.cwd);
  }

  private cached(): readonly Resource[] | undefined {
    const text = this.process.files.read(this.cachePath);
    if (text === undefined) return undefined;
    const { at, resources } = parseDiscoveryCache(text);
    return this.nowMs - at < cacheMs && this.nowMs >= at ? resources : undefined;
  }

  /** The group versions that the last discovery reported as stale. */
  staleGroupVersions: readonly string[] = [];

  /** Runs discovery. kubectl tries five times before it gives up. */
  *discover(): Coroutine<readonly Resource[]> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        const core = yield* this.request({ path: '/api', accept: discoveryAccept });
        const groups = yield* this.request({ path: '/apis', accept: discoveryAccept });
        const resources = [...readDiscovery(core), ...readDiscovery(groups)];
        this.staleGroupVersions = staleVersions(groups);
        this.writeCache(resources);
        return resources;
      } catch (error) {
        if (!(error instanceof ConnectionError)) throw error;
        const isLookup = error.message.includes('no such host');
        if (error.reason !== 'refused' && !isLookup) throw error;
        this.logRefusal(isLookup ? error.message.replace(/^.*?: /, '') : undefined);
        if (attempt === 5) throw error;
      }
    }
  }

  private writeCache(resources: readonly Resource[]): void {
    this.isFresh = true;
    const path = this.cachePath;
    this.process.files.makeDirectory(path.slice(0, path.lastIndexOf('/')));
    this.process.files.write(path, JSON.stringify({ at: this.nowMs, resources }));
  }

  private logRefusal(problem?: string): void {
    const { server } = this.settings;
    const address = this.connection.host.replace('localhost', '127.0.0.1');
    const why =
      `couldn't get current server API group list: Get \\"${server}/api?timeout=32s\\": ` +
      (problem ?? `dial tcp ${address}: connect: connection refused`);
    this.log('E', 'memcache.go:265', `"Unhandled Error" err="${why}"`);
  }

  /** Writes a line in klog's format. */
  log(level: 'E' | 'W' | 'I', place: string, text: string): void {
    this.printError(`${klogHeader(level, this.nowMs, this.process.pid)} ${place}] ${text}\n`);
  }

  /** Like `log`, but writes each text only once. */
  logOnce(level: 'E' | 'W' | 'I', place: string, text: string): void {
    if (this.logged.has(text)) return;
    this.logged.add(text);
    this.log(level, place, text);
  }

  /** `GET` of one object. */
  *get(resource: Resource, namespace: string | undefined, name: string): Coroutine<JsonObject> {
    return yield* this.request({ path: resourcePath(resource, namespace, name) });
  }
}

/** Parses `--request-timeout`: seconds or a duration. Returns undefined for no timeout. */
function timeoutOf({ 'request-timeout': text }: GlobalFlags): number | undefined {
  const ms = /^\d+$/.test(text) ? Number(text) * 1000 : (parseGoDuration(text) ?? 0);
  return ms > 0 ? ms : undefined;
}

const maxRedirects = 10;

/** Returns the next request, if the response is a redirect that Go's HTTP client follows. */
function followRedirect(
  options: RequestOptions,
  { status, headers }: ApiResponse,
): RequestOptions | undefined {
  const { method = 'GET', redirects = 0 } = options;
  const location = headers?.['location'];
  if (method !== 'GET' || location === undefined || ![301, 302, 303, 307, 308].includes(status))
    return undefined;
  if (redirects + 1 >= maxRedirects)
    throw cmdError(`Get "${location}": stopped after ${maxRedirects} redirects`);
  const path = resolveUrl(location, `https://${options.path}`).replace(/^https:\/\/(?=\/)/, '');
  return { ...options, path, query: {}, redirects: redirects + 1 };
}

/** Quotes a word for the shell if it has special characters. */
const shellQuote = (word: string): string =>
  /^[\w@%+=:,./{}[\]-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
