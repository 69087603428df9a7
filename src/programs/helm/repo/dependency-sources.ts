/** The places that a dependency can come from: a repository, a registry, a folder, or `charts/`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { archiveNameOf, writeArchive } from '../chart/archive.ts';
import type { Chart } from '../chart/chart.ts';
import { loadChart } from '../chart/load.ts';
import type { Dependency } from '../chart/metadata.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, prefixErrors, withErrorPrefix } from '../errors.ts';
import { RegistryChart } from '../registry/charts.ts';
import { type ChartIndex, findVersion, versionFilter } from './index-file.ts';
import { missingChartNote, withMissingChartNote } from './missing-charts.ts';
import {
  type ChartArchive,
  type DownloadFlags,
  type Repository,
  downloadFirstIndex,
  downloadVersion,
  readCachedIndex,
  repositoryOf,
} from './repositories.ts';

export interface SourceContext {
  readonly helm: HelmContext;
  /** The folder of the chart that has the dependencies. */
  readonly path: string;
  readonly flags: DownloadFlags;
  /** The repositories of `helm repo add`. */
  readonly added: readonly Repository[];
  /** The indexes of other repositories that this command has refreshed, by URL. */
  readonly refreshed: Map<string, ChartIndex | undefined>;
}

interface VersionChoice {
  readonly version?: string | undefined;
  readonly isUnknownChart?: boolean;
}

interface DependencySource {
  /** Matches the `repository` of the dependencies that come from here. */
  readonly pattern: RegExp;
  chooseVersion(
    context: SourceContext,
    wanted: Dependency,
    isInRange: ReturnType<typeof versionFilter>,
  ): Coroutine<VersionChoice>;
  /** Returns Kubarium's note for a dependency that has no version here. */
  missingNote?(context: SourceContext, wanted: Dependency): Coroutine<string>;
  /** Returns the file to put into `charts/`, if one is needed. */
  archive(context: SourceContext, locked: Dependency): Coroutine<ChartArchive | undefined>;
}

const httpSource: DependencySource = {
  pattern: /^https?:\/\//,
  *chooseVersion(context, { name, repository }, isInRange) {
    const { index } = yield* openRepository(context, repository);
    return { version: index.get(name)?.find(isInRange)?.version, isUnknownChart: !index.has(name) };
  },
  *missingNote(context, { name, repository }) {
    return missingChartNote((yield* openRepository(context, repository)).index, name);
  },
  *archive(context, { name, repository, version = '' }) {
    const { entry, index } = yield* openRepository(context, repository);
    const found = withMissingChartNote(index, name, () => findVersion(index, name, version));
    context.helm.print(`Downloading ${name} from repo ${repository}\n`);
    const failure = `could not download ${found.urls?.[0] ?? name}`;
    return yield* prefixErrors(failure, downloadVersion(context.helm, entry, found));
  },
};

const registrySource: DependencySource = {
  pattern: /^oci:\/\//,
  *chooseVersion(context, wanted, isInRange) {
    const chart = registryChartOf(context, wanted);
    const failure = `could not retrieve list of tags for repository ${wanted.repository}`;
    const version = yield* prefixErrors(failure, chart.findVersion(wanted.version ?? ''));
    return version && isInRange({ version }) ? { version } : {};
  },
  missingNote: (context, wanted) => registryChartOf(context, wanted).missingNote(),
  *archive(context, locked) {
    const { name, repository, version = '' } = locked;
    context.helm.print(`Downloading ${name} from repo ${repository}\n`);
    const pulling = registryChartOf(context, locked).pull(version);
    return yield* prefixErrors(`could not download ${repository}/${name}`, pulling);
  },
};

const folderSource: DependencySource = {
  pattern: /^file:\/\//,
  *chooseVersion(context, wanted, isInRange) {
    const { version } = loadLocal(context, wanted).metadata;
    return isInRange({ version }) ? { version } : {};
  },
  *archive(context, locked) {
    const chart = loadLocked(context, locked);
    return { name: archiveNameOf(chart), data: writeArchive(chart) };
  },
};

const vendoredSource: DependencySource = {
  pattern: /^$/,
  *chooseVersion(context, wanted) {
    loadLocal(context, wanted);
    return { version: wanted.version ?? '' };
  },
  *archive(context, locked) {
    context.helm.print(
      `Dependency ${locked.name} did not declare a repository. Assuming it exists in the charts directory\n`,
    );
    loadLocked(context, locked);
    return undefined;
  },
};

const sources = [httpSource, registrySource, folderSource, vendoredSource];

export const sourceOf = ({ repository }: Dependency): DependencySource =>
  sources.find(({ pattern }) => pattern.test(repository)) ?? httpSource;

/** Returns the URL that a dependency's `repository` stands for. Throws if there is none. */
export function repositoryUrl(repository: string, added: readonly Repository[]): string {
  if (sources.some(({ pattern }) => pattern.test(repository))) return repository;
  const alias = /^(?:@|alias:)(.*)/s.exec(repository)?.[1];
  const url = added.find(({ name }) => name === alias)?.url;
  if (url !== undefined) return url;
  const note =
    '\nNote that repositories must be URLs or aliases, such as "https://charts.example.com/" or "@example".';
  throw new HelmError(
    `no repository definition for ${repository}. Please add them via 'helm repo add'${alias === undefined ? note : ''}`,
  );
}

/** Returns the URLs of the dependencies' repositories that the user has not added. */
export const unmanagedUrls = (
  wanted: readonly Dependency[],
  added: readonly Repository[],
): string[] =>
  [...new Set(wanted.map(({ repository }) => repository))].filter(
    (url) => httpSource.pattern.test(url) && findByUrl(added, url) === undefined,
  );

const trimSlashes = (url: string): string => url.replace(/\/+$/, '');

const findByUrl = (added: readonly Repository[], url: string): Repository | undefined =>
  added.find((entry) => trimSlashes(entry.url) === trimSlashes(url));

function* openRepository(
  { helm, flags, added, refreshed }: SourceContext,
  url: string,
): Coroutine<{ entry: Repository; index: ChartIndex }> {
  const known = findByUrl(added, url);
  if (known !== undefined) {
    const failure = `no cached repository for ${known.name} found. (try 'helm repo update')`;
    return { entry: known, index: withErrorPrefix(failure, () => readCachedIndex(helm, known)) };
  }
  const entry = repositoryOf('', url, flags);
  return { entry, index: refreshed.get(url) ?? (yield* downloadFirstIndex(helm, entry)) };
}

const registryChartOf = ({ helm, flags }: SourceContext, wanted: Dependency): RegistryChart =>
  new RegistryChart(helm, `${trimSlashes(wanted.repository)}/${wanted.name}`, flags);

function loadLocal({ helm, path }: SourceContext, { name, repository }: Dependency): Chart {
  const given = repository === '' ? `charts/${name}` : repository.slice('file://'.length);
  const folder = given.startsWith('/') ? given : `${path}/${given}`;
  if (!helm.exists(folder)) throw new HelmError(`directory ${folder} not found`);
  return loadChart(helm.process, folder);
}

/** Loads a local chart. Throws unless it has the locked version. */
function loadLocked(context: SourceContext, locked: Dependency): Chart {
  const { name, version = '' } = locked;
  const chart = loadLocal(context, locked);
  if (versionFilter(version)(chart.metadata)) return chart;
  throw new HelmError(
    `dependency ${name} at version ${chart.metadata.version} does not satisfy the constraint ${version}`,
  );
}
