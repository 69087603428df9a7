/** What every command of `kubeadm` has at hand: its words, the machine, and the API as somebody. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { ApiObject } from '../../../api/object.ts';
import { normalizePath, parentOf, type Process, take } from '../../../host/index.ts';
import {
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
import type { Parsed } from '../../../lib/flags.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import type { KubeadmEvent } from '../../../trace/setup-records.ts';
import { defaultTimeouts, type NodeSettings } from './node-settings.ts';

/** Ends the command; the real one says, too, how to see where it comes from. */
export class Refusal extends Error {}

/** Does something; where that is refused, says first what it was about. */
export function about<T>(what: string, run: () => T): T {
  try {
    return run();
  } catch (problem) {
    throw problem instanceof Refusal ? new Refusal(`${what}: ${problem.message}`) : problem;
  }
}

/** Several problems at once, as Go's aggregates read. */
export const together = (problems: readonly string[]): string =>
  problems.length > 1 ? `[${problems.join(', ')}]` : (problems[0] ?? '');

/** One run of the program. */
export class Call {
  readonly process: Process;
  readonly words: Parsed;
  /** What its file says, once that is read. */
  settings: NodeSettings = {};
  /** Where a dry run has put what it would have written, by the real path. */
  private readonly rehearsed = new Map<string, string>();
  private rehearsalFolder: string | undefined;
  /** What a file says in the place of flags, by their names. */
  assumed: Readonly<Record<string, unknown>> = {};

  constructor(process: Process, words: Parsed) {
    this.process = process;
    this.words = words;
  }

  private given(flag: string): unknown {
    return this.words.flags[flag] ?? this.assumed[flag];
  }

  /** A flag's value; undefined where it is not given, or empty. */
  text(flag: string): string | undefined {
    return String(this.given(flag) ?? '') || undefined;
  }

  is(flag: string): boolean {
    return this.given(flag) === true;
  }

  list(flag: string): readonly string[] {
    return (this.given(flag) as readonly string[] | undefined) ?? [];
  }

  has(flag: string): boolean {
    return this.given(flag) !== undefined;
  }

  /** Of a switch that is on by itself: `--etcd-upgrade=false`. */
  isOff(flag: string): boolean {
    return this.has(flag) && !this.is(flag);
  }

  /** It only tells what it would do. */
  get isDryRun(): boolean {
    return this.is('dry-run') || this.settings.dryRun === true;
  }

  /** Nobody has to be asked. */
  get isSure(): boolean {
    return this.is('force') || this.is('yes') || this.isDryRun;
  }

  *confirm(tag: string): Coroutine<boolean> {
    this.process.print(`[${tag}] Are you sure you want to proceed? [y/N]: `);
    return /^y(es)?\s*(\n|$)/i.test((yield* take(this.process.stdin)) ?? '');
  }

  timeoutMs(name: keyof typeof defaultTimeouts): number {
    return parseGoDuration(this.settings.timeouts?.[name] ?? defaultTimeouts[name]) ?? 0;
  }

  /** A name that no other run has. */
  temporaryFolder(purpose: string): string {
    return `/etc/kubernetes/tmp/kubeadm-${purpose}${this.process.site.random.below(1e9)}`;
  }

  say(line: string): void {
    this.process.print(`${line}\n`);
  }

  /** A line of its log. @param place in upstream's source. */
  warn(place: string, text: string): void {
    klog(this.process, 'W', place, text);
  }

  /** Writes a step into history, for the stage and for lessons. */
  trace(step: KubeadmEvent): void {
    const { site, machine, pid } = this.process;
    if (this.isDryRun) return;
    const [command = ''] = this.words.args;
    site.trace({ type: 'kubeadm', machine: machine.name, pid, command, ...step });
  }

  read(path: string): string | undefined {
    const { files, cwd } = this.process;
    const at = this.rehearsed.get(path) ?? normalizePath(path, cwd);
    if (files.isUnreadable(at)) throw new Refusal(`open ${path}: permission denied`);
    return files.read(at);
  }

  /** Reads a file that must be there. */
  open(path: string): string {
    const text = this.read(path);
    if (text === undefined) throw new Refusal(`open ${path}: no such file or directory`);
    return text;
  }

  /** Writes a file and the folders above it. */
  write(path: string, text: string, mode = 0o600): void {
    const { files } = this.process;
    const at = this.isDryRun ? this.rehearse(path, text) : normalizePath(path, this.process.cwd);
    files.makeDirectory(parentOf(at));
    const problem = files.write(at, text, mode);
    if (problem !== undefined) {
      throw new Refusal(
        `open ${at}: ${problem === 'EISDIR' ? 'is a directory' : 'permission denied'}`,
      );
    }
    this.trace({ event: 'file', path: at });
  }

  /** Where a dry run writes instead; it shows what is no secret. */
  private rehearse(path: string, text: string): string {
    this.rehearsalFolder ??= this.temporaryFolder(`${this.words.args[0]}-dryrun`);
    const at =
      this.rehearsalFolder +
      path.replace(/^\/(etc\/kubernetes(\/pki|\/manifests)?|var\/lib\/kubelet)/, '');
    this.rehearsed.set(path, at);
    if (/\.(yaml|env)$/.test(path) && !path.includes('/tmp/')) {
      this.process.print(`[dryrun] Would write file "${path}" with content:\n${text}`);
    }
    return at;
  }
}

/** Who a kubeconfig's file makes of its bearer. */
export function configOf(one: Call, path: string): ClientConfig {
  const text = about('failed to load admin kubeconfig', () => one.open(path));
  try {
    const config = clientConfig(parseKubeconfig(text, (file) => one.read(file)));
    if (config !== undefined) return config;
  } catch (problem) {
    throw new Refusal(`failed to load admin kubeconfig: ${(problem as Error).message}`);
  }
  throw new Refusal(`invalid kubeconfig: ${path}`);
}

/** The administrator; one who is not root has a copy of the file at home. */
export function adminOf(one: Call): ClientConfig {
  const { files, env } = one.process;
  const usual = '/etc/kubernetes/admin.conf';
  const own = `${env['HOME']}/.kube/config`;
  const isOwn = files.isUnreadable(usual) && files.stat(own) !== undefined;
  return configOf(one, one.text('kubeconfig') ?? (isOwn ? own : usual));
}

/** A dry run tells of a request, and takes it as done. */
function rehearsal(one: Call, { method, path, body }: ApiRequest): ApiResponse {
  const [, group = 'core/v1', resource] =
    /^\/api(?:s\/([^/]+\/[^/]+)|\/v1)(?:\/namespaces\/[^/]+)?\/([^/]+)/.exec(path) ?? [];
  const action = method.replace('POST', 'CREATE');
  one.say(
    `[dryrun] Would perform action ${action} on resource "${resource}" in API group "${group}"`,
  );
  if (method === 'PATCH') one.say(`[dryrun] Attached patch:\n\t${JSON.stringify(body)}`);
  else if (body !== undefined) one.process.print(`[dryrun] Attached object:\n${yamlText(body)}`);
  return { status: 200, body: body ?? { metadata: { uid: '' } } };
}

/** One question to the API. */
export function* ask(
  one: Call,
  client: Omit<ClientOptions, 'userAgent'>,
  request: ApiRequest,
): Coroutine<ApiResponse> {
  // Before `init` there is nobody whom a dry run could ask.
  if (one.isDryRun && (request.method !== 'GET' || one.words.args[0] === 'init'))
    return rehearsal(one, request);
  const userAgent = `kubeadm/${releaseOf(one.process)} (linux/amd64) kubernetes/8adc0f0`;
  const response = yield* callApi(one.process, { ...client, userAgent }, request);
  if (/POST|PUT|PATCH/.test(request.method) && response.status >= 200 && response.status < 300) {
    const { kind, metadata } = response.body as unknown as ApiObject;
    one.trace({ event: 'object', kind, name: metadata.name, uid: metadata.uid });
  }
  return response;
}

/** What the API says of a refused request. */
export const messageOf = ({ body }: ApiResponse): string =>
  typeof body === 'string' ? body : String((body as { message?: unknown } | null)?.message ?? '');
