/** The state that every `kubeadm` command uses: its arguments, its machine, and an API client. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { ApiObject } from '../../../api/object.ts';
import { normalizePath, parentOf, type Process, take } from '../../../host/index.ts';
import {
  isOk,
  type ApiRequest,
  type ApiResponse,
  callApi,
  clientConfig,
  type ClientConfig,
  type ClientOptions,
  klog,
  parseKubeconfig,
  releaseOf,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Parsed } from '../../../lib/flags/flags.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import type { KubeadmEvent } from '../../../trace/setup-records.ts';
import { type Difference, releaseHas } from '../../../lib/kubernetes/differences.ts';
import { userAgentOf } from '../../../lib/kubernetes/builds.ts';
import { defaultTimeouts, type NodeSettings } from './node-settings.ts';

/** An error that ends the command. Like the real kubeadm, it is printed with a hint at `--v=5`. */
export class KubeadmError extends Error {}

/** Runs a function, and prefixes any `KubeadmError` with `what`, like Go's errors.Wrap. */
export function wrapError<T>(what: string, run: () => T): T {
  try {
    return run();
  } catch (problem) {
    throw problem instanceof KubeadmError
      ? new KubeadmError(`${what}: ${problem.message}`)
      : problem;
  }
}

/** Formats several errors like Go's aggregate errors. */
export const aggregateErrors = (problems: readonly string[]): string =>
  problems.length > 1 ? `[${problems.join(', ')}]` : (problems[0] ?? '');

/** One run of kubeadm. */
export class KubeadmCall {
  readonly process: Process;
  readonly words: Parsed;
  /** The settings from the `--config` file, once it has been read. */
  settings: NodeSettings = {};
  /** The paths that a dry run wrote to, by the real path. */
  private readonly dryRunPaths = new Map<string, string>();
  private dryRunFolder: string | undefined;
  /** Flag values that come from the configuration file, by flag name. */
  flagsFromFile: Readonly<Record<string, unknown>> = {};

  /** Kubarium's note, as a line, which follows the error if the command fails. */
  failureNote = '';

  constructor(process: Process, words: Parsed) {
    this.process = process;
    this.words = words;
  }

  /** kubeadm's own release. */
  get release(): string {
    return releaseOf(this.process);
  }

  has(difference: Difference): boolean {
    return releaseHas(this.release, difference);
  }

  private flagValue(flag: string): unknown {
    return this.words.flags[flag] ?? this.flagsFromFile[flag];
  }

  /** Returns a flag's value, or undefined if it is not set or empty. */
  stringFlag(flag: string): string | undefined {
    return String(this.flagValue(flag) ?? '') || undefined;
  }

  boolFlag(flag: string): boolean {
    return this.flagValue(flag) === true;
  }

  listFlag(flag: string): readonly string[] {
    return (this.flagValue(flag) as readonly string[] | undefined) ?? [];
  }

  hasFlag(flag: string): boolean {
    return this.flagValue(flag) !== undefined;
  }

  /** Whether a boolean flag is explicitly false, as in `--etcd-upgrade=false`. */
  isFlagOff(flag: string): boolean {
    return this.hasFlag(flag) && !this.boolFlag(flag);
  }

  /** Whether this is a dry run, which only prints what it would do. */
  get isDryRun(): boolean {
    return this.boolFlag('dry-run') || this.settings.dryRun === true;
  }

  /** Whether the confirmation prompt is skipped. */
  get skipsConfirmation(): boolean {
    return this.boolFlag('force') || this.boolFlag('yes') || this.isDryRun;
  }

  *confirm(tag: string): Coroutine<boolean> {
    this.process.print(`[${tag}] Are you sure you want to proceed? [y/N]: `);
    return /^y(es)?\s*(\n|$)/i.test((yield* take(this.process.stdin)) ?? '');
  }

  timeoutMs(name: keyof typeof defaultTimeouts): number {
    return parseGoDuration(this.settings.timeouts?.[name] ?? defaultTimeouts[name]) ?? 0;
  }

  /** Returns a unique path for a temporary folder. */
  temporaryFolder(purpose: string): string {
    return `/etc/kubernetes/tmp/kubeadm-${purpose}${this.process.random.below(1e9)}`;
  }

  println(line: string): void {
    this.process.print(`${line}\n`);
  }

  /**
   * Logs a warning.
   * @param place the file and line in upstream's source.
   */
  warn(place: string, text: string): void {
    klog(this.process, 'W', place, text);
  }

  /** Traces an event for the cluster view and for lessons. */
  trace(step: KubeadmEvent): void {
    const { site, machine, pid } = this.process;
    if (this.isDryRun) return;
    const [command = ''] = this.words.args;
    site.trace({ type: 'kubeadm', machine: machine.name, pid, command, ...step });
  }

  read(path: string): string | undefined {
    const { files, cwd } = this.process;
    const at = this.dryRunPaths.get(path) ?? normalizePath(path, cwd);
    if (files.isUnreadable(at)) throw new KubeadmError(`open ${path}: permission denied`);
    return files.read(at);
  }

  /** Reads a file. Throws if it does not exist. */
  open(path: string): string {
    const text = this.read(path);
    if (text === undefined) throw new KubeadmError(`open ${path}: no such file or directory`);
    return text;
  }

  /** Writes a file, and creates its parent directories. */
  write(path: string, text: string, mode = 0o600): void {
    const { files } = this.process;
    const at = this.isDryRun ? this.dryRunPath(path, text) : normalizePath(path, this.process.cwd);
    files.makeDirectory(parentOf(at));
    const problem = files.write(at, text, mode);
    if (problem !== undefined) {
      throw new KubeadmError(
        `open ${at}: ${problem === 'EISDIR' ? 'is a directory' : 'permission denied'}`,
      );
    }
    this.trace({ event: 'file', path: at });
  }

  /**
   * Returns the path that a dry run writes to instead, and prints files that contain no secrets.
   */
  private dryRunPath(path: string, text: string): string {
    this.dryRunFolder ??= this.temporaryFolder(`${this.words.args[0]}-dryrun`);
    const at =
      this.dryRunFolder +
      path.replace(/^\/(etc\/kubernetes(\/pki|\/manifests)?|var\/lib\/kubelet)/, '');
    this.dryRunPaths.set(path, at);
    if (/\.(yaml|env)$/.test(path) && !path.includes('/tmp/')) {
      this.process.print(`[dryrun] Would write file "${path}" with content:\n${text}`);
    }
    return at;
  }
}

/** Returns the client configuration in a kubeconfig file. */
export function loadKubeconfig(kubeadm: KubeadmCall, path: string): ClientConfig {
  const text = wrapError('failed to load admin kubeconfig', () => kubeadm.open(path));
  try {
    const config = clientConfig(parseKubeconfig(text, (file) => kubeadm.read(file)));
    if (config?.problem !== undefined) throw new Error(config.problem);
    if (config !== undefined) return config;
  } catch (problem) {
    throw new KubeadmError(`failed to load admin kubeconfig: ${(problem as Error).message}`);
  }
  throw new KubeadmError(`invalid kubeconfig: ${path}`);
}

/** Returns the administrator's client configuration. A user who is not root uses ~/.kube/config. */
export function loadAdminKubeconfig(kubeadm: KubeadmCall): ClientConfig {
  const { files, env } = kubeadm.process;
  const defaultPath = '/etc/kubernetes/admin.conf';
  const own = `${env['HOME']}/.kube/config`;
  const isOwn = files.isUnreadable(defaultPath) && files.stat(own) !== undefined;
  return loadKubeconfig(kubeadm, kubeadm.stringFlag('kubeconfig') ?? (isOwn ? own : defaultPath));
}

/** Prints a request of a dry run, and returns a successful response. */
function dryRunResponse(kubeadm: KubeadmCall, { method, path, body }: ApiRequest): ApiResponse {
  const [, group = 'core/v1', resource] =
    /^\/api(?:s\/([^/]+\/[^/]+)|\/v1)(?:\/namespaces\/[^/]+)?\/([^/]+)/.exec(path) ?? [];
  const action = method.replace('POST', 'CREATE');
  kubeadm.println(
    `[dryrun] Would perform action ${action} on resource "${resource}" in API group "${group}"`,
  );
  if (method === 'PATCH') kubeadm.println(`[dryrun] Attached patch:\n\t${JSON.stringify(body)}`);
  else if (body !== undefined)
    kubeadm.process.print(`[dryrun] Attached object:\n${yamlText(body)}`);
  return { status: 200, body: body ?? { metadata: { uid: '' } } };
}

/** Sends a request to the API server. */
export function* sendRequest(
  kubeadm: KubeadmCall,
  client: Omit<ClientOptions, 'userAgent'>,
  request: ApiRequest,
): Coroutine<ApiResponse> {
  // A dry run of `init` has no API server to read from.
  if (kubeadm.isDryRun && (request.method !== 'GET' || kubeadm.words.args[0] === 'init'))
    return dryRunResponse(kubeadm, request);
  const userAgent = userAgentOf('kubeadm', kubeadm.release);
  const response = yield* callApi(kubeadm.process, { ...client, userAgent }, request);
  if (/POST|PUT|PATCH/.test(request.method) && response.status >= 200 && response.status < 300) {
    const { kind, metadata } = response.body as unknown as ApiObject;
    kubeadm.trace({ event: 'object', kind, name: metadata.name, uid: metadata.uid });
  }
  return response;
}

/** Returns the error message of a failed response. */
export const errorMessageOf = ({ body }: ApiResponse): string =>
  typeof body === 'string' ? body : String((body as { message?: unknown } | null)?.message ?? '');

/** Lists objects of the core API group as the administrator. */
export function* listObjects<T>(
  call: KubeadmCall,
  resource: string,
  labelSelector = '',
): Coroutine<readonly T[]> {
  const response = yield* sendRequest(call, loadAdminKubeconfig(call), {
    method: 'GET',
    path: `/api/v1/${resource}`,
    query: { labelSelector },
  });
  if (!isOk(response)) throw new KubeadmError(errorMessageOf(response));
  return (response.body as unknown as { items: readonly T[] }).items;
}
