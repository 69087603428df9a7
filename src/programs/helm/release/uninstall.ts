/** Deletes a release's objects and its history. Follows helm/helm pkg/action/uninstall.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Info } from '../../kubectl/targets.ts';
import { HelmError, prefixErrors } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import { type Cluster, collectErrors, isKept } from './cluster.ts';
import { type HookOptions, HookRunner } from './hooks.ts';
import { type Release, releaseNameProblem, setStatus } from './release.ts';
import { releaseNotFound } from './storage.ts';
import { waitUntilDeleted } from './wait.ts';

export interface UninstallOptions extends HookOptions {
  readonly keepsHistory?: boolean;
  readonly ignoresNotFound?: boolean;
  readonly description?: string;
  readonly propagationPolicy?: string;
}

/** Uninstalls a release. Returns the objects that were kept. */
export function* uninstallRelease(
  cluster: Cluster,
  name: string,
  options: UninstallOptions,
): Coroutine<readonly Info[]> {
  const { releases, helm } = cluster;
  if (releaseNameProblem(name) !== undefined)
    throw new HelmError(`uninstall: Release name is invalid: ${name}`);
  const notLoaded = `uninstall: Release not loaded: ${name}`;
  const history = yield* prefixErrors(notLoaded, releases.history(name));
  const release = history.at(-1);
  if (release === undefined) {
    if (options.ignoresNotFound === true) return [];
    throw new HelmError(`${notLoaded}: ${releaseNotFound}`);
  }
  if (release.info.status === 'uninstalled') {
    if (options.keepsHistory === true)
      throw new HelmError(`the release named "${name}" is already deleted`);
    yield* purge(cluster, history);
    return [];
  }
  setStatus(release, 'uninstalling', 'Deletion in progress (or silently failed)');
  release.info.deleted = timestamp(helm.nowMs);
  const hooks = new HookRunner(cluster, release, { ...options, isServerSide: true });
  yield* hooks.run('pre-delete');
  yield* releases.record(release);
  const failure = `failed to delete release: ${name}`;
  const infos = yield* cluster.build(release.manifest, failure);
  // The manifest is in the order of installation.
  const deleted = infos.filter(({ object }) => !isKept(object)).toReversed();
  yield* prefixErrors(failure, cluster.delete(deleted, options.propagationPolicy));
  const lastSteps = [
    waitUntilDeleted(cluster, options.waits ? deleted : [], options.timeoutMs),
    hooks.run('post-delete'),
    options.keepsHistory === true
      ? markUninstalled(cluster, release, options.description)
      : purge(cluster, history),
  ];
  const problems = yield* collectErrors(lastSteps, (step) => step);
  if (problems.length === 0) return infos.filter(({ object }) => isKept(object));
  throw new HelmError(
    `uninstallation completed with ${problems.length} error(s): ${problems.join('; ')}`,
  );
}

function* markUninstalled({ releases }: Cluster, release: Release, description = ''): Coroutine {
  setStatus(release, 'uninstalled', description || 'Uninstallation complete');
  yield* releases.record(release);
  yield* releases.supersedeDeployed(release.name);
}

function* purge({ releases }: Cluster, history: readonly Release[]): Coroutine {
  for (const revision of history)
    yield* prefixErrors('uninstall: Failed to purge the release', releases.delete(revision));
}
