/**
 * The context of a Helm command: its process, settings, files and connection to the cluster.
 * Follows helm/helm pkg/cli/environment.go.
 */
import { type FileError, type Process, normalizePath, parentOf } from '../../host/index.ts';
import { parseFlags } from '../../lib/flags/flags.ts';
import { parseBool } from '../../lib/go/strconv.ts';
import { goQuote } from '../../lib/go/text.ts';
import { errnoMessage } from '../../shell/streams/streams.ts';
import type { GlobalFlags } from '../kubectl/command.ts';
import { Context, type RequestOptions } from '../kubectl/context.ts';
import { globalFlags as kubectlFlags } from '../kubectl/help/flags.ts';
import { homeOf } from '../kubectl/kubeconfig.ts';
import { userAgent } from './build-info.ts';
import { HelmError, messageOf } from './errors.ts';
import type { FlagValues, globalFlags } from './flags.ts';

const withUserAgent = (options: RequestOptions): RequestOptions => ({
  ...options,
  headers: { 'user-agent': userAgent, ...options.headers },
});

/** kubectl's API client, with Helm's user agent. */
class KubeClient extends Context {
  override rawRequest(options: RequestOptions) {
    return super.rawRequest(withUserAgent(options));
  }

  override stream(options: RequestOptions) {
    return super.stream(withUserAgent(options));
  }
}

export class HelmContext {
  readonly process: Process;
  readonly flags: FlagValues<typeof globalFlags>;
  private knownKube: Context | undefined;

  constructor(process: Process, flags: FlagValues<typeof globalFlags>) {
    this.process = process;
    this.flags = flags;
  }

  /** Returns the settings that `helm env` prints. A flag overrides its environment variable. */
  get settings() {
    const { process, flags } = this;
    const setting = (name: string, flag: string, fallback = '') =>
      flag || (process.env[`HELM_${name}`] ?? '') || fallback;
    const isOn = (name: string, flag: boolean) => flag || parseBool(setting(name, '')) === true;
    const folder = (kind: string, inHome: string) =>
      setting(`${kind}_HOME`, '') ||
      `${process.env[`XDG_${kind}_HOME`] || `${homeOf(process)}/${inHome}`}/helm`;
    const cache = folder('CACHE', '.cache');
    const config = folder('CONFIG', '.config');
    const data = folder('DATA', '.local/share');
    const repositories = `${config}/repositories.yaml`;
    return {
      BIN: 'helm',
      BURST_LIMIT: '100',
      CACHE_HOME: cache,
      CONFIG_HOME: config,
      CONTENT_CACHE: setting('CONTENT_CACHE', flags['content-cache'], `${cache}/content`),
      DATA_HOME: data,
      DEBUG: isOn('DEBUG', flags.debug),
      KUBEAPISERVER: setting('KUBEAPISERVER', flags['kube-apiserver']),
      KUBEASGROUPS: setting('KUBEASGROUPS', flags['kube-as-group'].join(',')),
      KUBEASUSER: setting('KUBEASUSER', flags['kube-as-user']),
      KUBECAFILE: setting('KUBECAFILE', flags['kube-ca-file']),
      KUBECONTEXT: setting('KUBECONTEXT', flags['kube-context']),
      KUBEINSECURE_SKIP_TLS_VERIFY: isOn(
        'KUBEINSECURE_SKIP_TLS_VERIFY',
        flags['kube-insecure-skip-tls-verify'],
      ),
      KUBETLS_SERVER_NAME: setting('KUBETLS_SERVER_NAME', flags['kube-tls-server-name']),
      KUBETOKEN: setting('KUBETOKEN', flags['kube-token']),
      MAX_HISTORY: setting('MAX_HISTORY', '', '10'),
      NAMESPACE: setting('NAMESPACE', flags.namespace),
      PLUGINS: `${data}/plugins`,
      QPS: '0.00',
      REGISTRY_CONFIG: setting(
        'REGISTRY_CONFIG',
        flags['registry-config'],
        `${config}/registry/config.json`,
      ),
      REPOSITORY_CACHE: setting(
        'REPOSITORY_CACHE',
        flags['repository-cache'],
        `${cache}/repository`,
      ),
      REPOSITORY_CONFIG: setting('REPOSITORY_CONFIG', flags['repository-config'], repositories),
    };
  }

  /** Returns the API client. It is kubectl's, so kubeconfig files and contexts work alike. */
  get kube(): Context {
    if (this.knownKube !== undefined) return this.knownKube;
    const { settings } = this;
    const flags: GlobalFlags = {
      ...(parseFlags([], kubectlFlags, '').flags as unknown as GlobalFlags),
      as: settings.KUBEASUSER,
      'as-group': settings.KUBEASGROUPS.split(',').filter((group) => group !== ''),
      'certificate-authority': settings.KUBECAFILE,
      context: settings.KUBECONTEXT,
      'insecure-skip-tls-verify': settings.KUBEINSECURE_SKIP_TLS_VERIFY,
      kubeconfig: this.flags.kubeconfig,
      namespace: settings.NAMESPACE,
      server: settings.KUBEAPISERVER,
      'tls-server-name': settings.KUBETLS_SERVER_NAME,
      token: settings.KUBETOKEN,
    };
    return (this.knownKube = new KubeClient(this.process, flags));
  }

  /** Returns the release namespace. A broken kubeconfig is an error only for a request. */
  get namespace(): string {
    try {
      return this.settings.NAMESPACE || this.kube.namespace;
    } catch (error) {
      messageOf(error);
      return 'default';
    }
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

  /** Writes a line to standard error. Charts and values report their warnings to it. */
  readonly warn = (line: string): void => this.printError(`${line}\n`);

  /** Writes a line to standard error in the text format of Go's slog. */
  log(level: string, msg: string, fields: Readonly<Record<string, string>> = {}): void {
    const pairs = Object.entries({ level, msg, ...fields }).map(
      ([key, value]) => `${key}=${/^[^\s"=]+$/.test(value) ? value : goQuote(value)}`,
    );
    this.printError(`${pairs.join(' ')}\n`);
  }

  absolute(path: string): string {
    return normalizePath(path, this.process.cwd);
  }

  exists(path: string): boolean {
    return this.process.files.stat(this.absolute(path)) !== undefined;
  }

  /** Returns a file's content, or throws Go's error. */
  readFile(path: string): string {
    const { files } = this.process;
    const absolute = this.absolute(path);
    if (files.isUnreadable(absolute)) throw fileError('open', path, 'EACCES');
    const text = files.read(absolute);
    if (text !== undefined) return text;
    throw this.exists(path) ? fileError('read', path, 'EISDIR') : fileError('open', path, 'ENOENT');
  }

  /** Writes a file and creates its folders, or throws Go's error. */
  writeFile(path: string, text: string, mode?: number): void {
    const { files } = this.process;
    const absolute = this.absolute(path);
    const folder = parentOf(absolute);
    const folderProblem = this.exists(folder) ? undefined : files.makeDirectory(folder);
    if (folderProblem !== undefined) throw fileError('mkdir', folder, folderProblem);
    const problem = files.write(absolute, text, mode);
    if (problem !== undefined) throw fileError('open', path, problem);
  }

  close(): void {
    this.knownKube?.close();
  }
}

const fileError = (operation: string, path: string, problem: FileError): HelmError =>
  new HelmError(`${operation} ${path}: ${errnoMessage(problem).toLowerCase()}`);
