/**
 * Downloads a chart's dependencies into its `charts` folder, and writes Chart.lock. The rules are
 * those of helm/helm pkg/downloader/manager.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Chart } from '../chart/chart.ts';
import { loadChart } from '../chart/load.ts';
import type { Dependency } from '../chart/metadata.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf, withErrorPrefix } from '../errors.ts';
import { structJson, structYaml } from '../output.ts';
import { timestamp } from '../timestamps.ts';
import {
  type SourceContext,
  repositoryUrl,
  sourceOf,
  unmanagedUrls,
} from './dependency-sources.ts';
import { versionFilter } from './index-file.ts';
import { digestOf } from './locate-chart.ts';
import {
  type ChartArchive,
  type DownloadFlags,
  readRepositories,
  refreshIndex,
  repositoryOf,
  updateComplete,
  updateStarted,
} from './repositories.ts';

type DependencyFlags = DownloadFlags & { readonly 'skip-refresh': boolean };

/** `helm dependency update`: takes the newest version that each dependency allows. */
export function* updateDependencies(
  helm: HelmContext,
  path: string,
  flags: DependencyFlags,
): Coroutine {
  yield* synchronize(openProject(helm, path, flags));
}

/** `helm dependency build`: takes the versions in Chart.lock, if there is one. */
export function* buildDependencies(
  helm: HelmContext,
  path: string,
  flags: DependencyFlags,
): Coroutine {
  const project = openProject(helm, path, flags);
  yield* synchronize(project, lockedVersions(project));
}

/** An unpacked chart whose dependencies are being downloaded. */
interface Project extends SourceContext {
  readonly flags: DependencyFlags;
  readonly chart: Chart;
  /** The dependencies of Chart.yaml, with URLs for the names of repositories. */
  readonly wanted: readonly Dependency[];
}

function openProject(helm: HelmContext, path: string, flags: DependencyFlags): Project {
  if (!helm.exists(path))
    throw new HelmError(`could not find ${path}: stat ${path}: no such file or directory`);
  if (helm.process.files.stat(helm.absolute(path))?.type !== 'directory')
    throw new HelmError('only unpacked charts can be updated');
  const chart = loadChart(helm.process, path);
  const added = readRepositories(helm);
  const wanted = (chart.metadata.dependencies ?? []).map((one) => ({
    ...one,
    repository: repositoryUrl(one.repository, added),
  }));
  return { helm, path, flags, chart, added, wanted, refreshed: new Map() };
}

/** Makes `charts/` hold the locked versions. Without any, it chooses versions and locks them. */
function* synchronize(project: Project, locked?: readonly Dependency[]): Coroutine {
  if (locked === undefined && project.wanted.length === 0) return;
  if (!project.flags['skip-refresh']) yield* refreshIndexes(project);
  const versions = locked ?? (yield* chooseVersions(project));
  replaceArchives(project, versions, yield* collectArchives(project, versions));
  writeLockIfChanged(project, versions);
}

/** Returns the entries of Chart.lock, if there is one. Throws if they cannot be used. */
function lockedVersions(project: Project): readonly Dependency[] | undefined {
  const { chart, wanted, added } = project;
  if (chart.lock === undefined) return undefined;
  const { digest, dependencies } = chart.lock;
  if (digest !== lockDigest(wanted, dependencies))
    throw new HelmError(
      "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies with 'helm dependency update'",
    );
  const urls = unmanagedUrls(wanted, added);
  if (urls.length === 0) return dependencies;
  throw new HelmError(
    `no repository definition for ${urls.join(', ')}. Please add the missing repos via 'helm repo add'`,
  );
}

function* refreshIndexes({ helm, flags, wanted, added, refreshed }: Project): Coroutine {
  const urls = unmanagedUrls(wanted, added);
  if (urls.length > 0) helm.print('Getting updates for unmanaged Helm repositories...\n');
  for (const url of urls)
    refreshed.set(url, yield* refreshIndex(helm, repositoryOf('', url, flags)));
  if (added.length === 0) return;
  helm.print(updateStarted);
  for (const repository of added) yield* refreshIndex(helm, repository);
  helm.print(updateComplete);
}

function* chooseVersions(project: Project): Coroutine<Dependency[]> {
  const chosen: Dependency[] = [];
  const unmet: string[] = [];
  let notes = '';
  for (const wanted of project.wanted) {
    const { name, repository, version: range = '' } = wanted;
    const invalid = `dependency "${name}" has an invalid version/constraint format`;
    const isInRange = withErrorPrefix(invalid, () => versionFilter(range));
    const source = sourceOf(wanted);
    const { version, isUnknownChart } = yield* source.chooseVersion(project, wanted, isInRange);
    if (version !== undefined) {
      chosen.push({ name, version, repository });
      continue;
    }
    if (source.missingNote) notes += yield* source.missingNote(project, wanted);
    if (isUnknownChart)
      throw new HelmError(`${name} chart not found in repo ${repository}${notes}`);
    unmet.push(`"${name}" (repository "${repository}", version "${range}")`);
  }
  if (unmet.length === 0) return chosen;
  throw new HelmError(
    `can't get a valid version for ${unmet.length} subchart(s): ${unmet.join(', ')}. ` +
      `Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml${notes}`,
  );
}

function* collectArchives(
  project: Project,
  versions: readonly Dependency[],
): Coroutine<ChartArchive[]> {
  project.helm.print(`Saving ${versions.length} charts\n`);
  const archives: (ChartArchive | undefined)[] = [];
  try {
    for (const locked of versions) archives.push(yield* sourceOf(locked).archive(project, locked));
  } catch (error) {
    project.helm.print(`Save error occurred:  ${messageOf(error)}\n`);
    throw error;
  }
  return archives.filter((archive) => archive !== undefined);
}

/** Writes archives to `charts/`, and deletes the others, but for dependencies without a repository. */
function replaceArchives(
  { helm, path }: Project,
  versions: readonly Dependency[],
  archives: readonly ChartArchive[],
): void {
  const { files } = helm.process;
  const folder = helm.absolute(`${path}/charts`);
  for (const { name, data } of archives) helm.writeFile(`${folder}/${name}`, data);
  helm.print('Deleting outdated charts\n');
  const vendored = versions.filter(({ repository }) => repository === '').map(({ name }) => name);
  const others = (files.list(folder) ?? [])
    .filter((file) => file.endsWith('.tgz') && !archives.some(({ name }) => name === file))
    .map((file) => `${folder}/${file}`);
  for (const file of others)
    if (!vendored.includes(loadChart(helm.process, file).metadata.name)) files.remove(file);
}

function writeLockIfChanged(project: Project, dependencies: readonly Dependency[]): void {
  const { helm, path, chart, wanted } = project;
  const digest = lockDigest(wanted, dependencies);
  if (digest === chart.lock?.digest) return;
  const name = chart.metadata.apiVersion === 'v1' ? 'requirements.lock' : 'Chart.lock';
  const generated = timestamp(helm.nowMs);
  helm.writeFile(`${path}/${name}`, structYaml({ generated, digest, dependencies }));
}

/** Hashes the dependencies of Chart.yaml and Chart.lock, with their fields in Helm's order. */
function lockDigest(wanted: readonly Dependency[], locked: readonly Dependency[]): string {
  const fields = 'name version repository condition tags enabled import-values alias'.split(' ');
  const ordered = (dependency: Dependency) =>
    Object.fromEntries(fields.map((key) => [key, dependency[key as keyof Dependency]]));
  return `sha256:${digestOf(structJson([wanted.map(ordered), locked.map(ordered)]))}`;
}
