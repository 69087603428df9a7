/**
 * The user's repositories: their list in repositories.yaml, and the cached copies of their indexes.
 * Follows helm/helm pkg/repo/v1/repo.go and chartrepo.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import { isList, isObject } from '../../../lib/json.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { resolveUrl } from '../../../lib/web/resolve-url.ts';
import { decodeYaml } from '../../kubectl/manifest/decode.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf } from '../errors.ts';
import type { FlagValues, downloadFlags } from '../flags.ts';
import { structYaml } from '../output.ts';
import { zeroTime } from '../timestamps.ts';
import { type DownloadOptions, download } from './download.ts';
import { type ChartIndex, type ChartVersion, parseIndex } from './index-file.ts';
import { noteBitnami, repositoriesNote } from './notes.ts';

/** An entry of repositories.yaml. */
export interface Repository extends DownloadOptions {
  readonly name: string;
  readonly url: string;
  readonly pass_credentials_all?: boolean;
}

export type DownloadFlags = FlagValues<typeof downloadFlags> & {
  'pass-credentials'?: boolean;
  'plain-http'?: boolean;
};

export const repositoryOf = (name: string, url: string, flags: DownloadFlags) => ({
  name,
  url,
  username: flags.username,
  password: flags.password,
  certFile: '',
  keyFile: '',
  caFile: flags['ca-file'],
  insecure_skip_tls_verify: flags['insecure-skip-tls-verify'],
  pass_credentials_all: flags['pass-credentials'] ?? false,
});

export function readRepositories(helm: HelmContext): Repository[] {
  const path = helm.settings.REPOSITORY_CONFIG;
  if (!helm.exists(path)) return [];
  const { value, problem } = decodeYaml(helm.readFile(path));
  if (problem !== undefined)
    throw new HelmError(`failed loading file: ${path}: error converting YAML to JSON: ${problem}`);
  const entries = isObject(value) ? value['repositories'] : undefined;
  return (isList(entries) ? entries.filter(isObject) : []).map((entry) => ({
    ...entry,
    name: String(entry['name'] ?? ''),
    url: String(entry['url'] ?? ''),
  }));
}

export function writeRepositories(helm: HelmContext, repositories: readonly Repository[]): void {
  const text = structYaml({ apiVersion: '', generated: zeroTime, repositories });
  helm.writeFile(helm.settings.REPOSITORY_CONFIG, text, 0o600);
}

export const cachedIndexPath = (helm: HelmContext, name: string): string =>
  `${helm.settings.REPOSITORY_CACHE}/${name}-index.yaml`;

export const readCachedIndex = (helm: HelmContext, { name }: Repository): ChartIndex =>
  parseIndex(helm.readFile(cachedIndexPath(helm, name)));

const urlIn = ({ url }: Repository, reference: string): string =>
  resolveUrl(reference, `${url.replace(/\/+$/, '')}/`);

/** Downloads a repository's index. It is cached if the repository has a name. */
function* downloadIndex(
  helm: HelmContext,
  repository: Repository,
  timeoutMs?: number,
): Coroutine<ChartIndex> {
  const { name, url } = repository;
  if (!/^https?:\/\//i.test(url)) {
    const scheme = /^([a-z][a-z\d+.-]*):/i.exec(url)?.[1] ?? '';
    throw new HelmError(`could not find protocol handler for: ${scheme}`);
  }
  const text = yield* download(helm, urlIn(repository, 'index.yaml'), { ...repository, timeoutMs });
  const index = parseIndex(text);
  if (name !== '') helm.writeFile(cachedIndexPath(helm, name), text);
  return index;
}

/** Like `downloadIndex`, for an address that the user has just typed. */
export function* downloadFirstIndex(
  helm: HelmContext,
  repository: Repository,
  timeoutMs?: number,
): Coroutine<ChartIndex> {
  const invalid = `looks like "${repository.url}" is not a valid chart repository or cannot be reached`;
  if (repository.url.startsWith('oci://')) {
    const note =
      'an OCI registry has no index. Use the whole address: helm install RELEASE oci://HOST/PATH/CHART';
    throw new HelmError(
      `${invalid}: failed to perform "FetchReference" on source: invalid reference\nkubarium: ${note}`,
    );
  }
  if (releaseHas(helm.process.machine.kubernetesRelease, 'bitnamiNote'))
    noteBitnami(helm, repository.url);
  try {
    return yield* downloadIndex(helm, repository, timeoutMs);
  } catch (error) {
    const message = messageOf(error);
    if (!/^https?:/i.test(repository.url)) throw error;
    const note = /^failed to fetch https:\/\/[^/:]+\/.* 404 /.test(message)
      ? repositoriesNote(repository.url)
      : '';
    throw new HelmError(`${invalid}: ${message}${note}`);
  }
}

export const updateStarted =
  'Hang tight while we grab the latest from your chart repositories...\n';
export const updateComplete = 'Update Complete. ⎈Happy Helming!⎈\n';

/** Downloads an index again, and reports the result. Returns undefined if it failed. */
export function* refreshIndex(
  helm: HelmContext,
  repository: Repository,
  timeoutMs?: number,
): Coroutine<ChartIndex | undefined> {
  const { name, url } = repository;
  const source = `an update from the "${name || url}" chart repository`;
  try {
    const index = yield* downloadIndex(helm, repository, timeoutMs);
    helm.print(`...Successfully got ${source}\n`);
    return index;
  } catch (error) {
    helm.print(`...Unable to get ${source}${name && ` (${url})`}:\n\t${messageOf(error)}\n`);
    return undefined;
  }
}

export interface ChartArchive {
  /** The file's name, such as `nginx-1.2.3.tgz`. */
  readonly name: string;
  readonly data: string;
}

/** Downloads a URL. A repository's password goes only to its own host, unless it says otherwise. */
export function* downloadArchive(
  helm: HelmContext,
  repository: Repository,
  url: string,
): Coroutine<ChartArchive> {
  const originOf = (text: string) => /^[^/]*\/\/[^/]*/.exec(text)?.[0];
  const isTrusted = repository.pass_credentials_all || originOf(url) === originOf(repository.url);
  const data = yield* download(helm, url, isTrusted ? repository : { ...repository, password: '' });
  return { name: url.replace(/[?#].*$/, '').replace(/^.*\//, ''), data };
}

export function* downloadVersion(
  helm: HelmContext,
  repository: Repository,
  { name, urls = [] }: ChartVersion,
): Coroutine<ChartArchive> {
  if (urls[0] === undefined) throw new HelmError(`chart "${name}" has no downloadable URLs`);
  return yield* downloadArchive(helm, repository, urlIn(repository, urls[0]));
}
