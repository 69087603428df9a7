/**
 * Deletes a release's objects and its history. The rules are those of helm/helm
 * pkg/action/uninstall.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Info } from '../../kubectl/targets.ts';
import { HelmError, prefixErrors } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import { type Cluster, collectErrors, isKept } from './cluster.ts';
import { type HookOptions, runHooks } from './hooks.ts';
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
  if (releaseNameProblem(name)) throw new HelmError(`uninstall: Release name is invalid: ${name}`);
  const notLoaded = `uninstall: Release not loaded: ${name}`;
  const history = yield* prefixErrors(notLoaded, cluster.releases.history(name));
  const release = history.at(-1);
  if (release === undefined) {
    if (options.ignoresNotFound) return [];
    throw new HelmError(`${notLoaded}: ${releaseNotFound}`);
  }
  const removal: Removal = { cluster, release, history, options, kept: [], deleted: [] };
  const { required, attempted } = planSteps(removal);
  for (const step of required) yield* step(removal);
  const problems = yield* collectErrors(attempted, (step) => step(removal));
  if (problems.length === 0) return removal.kept;
  throw new HelmError(
    `uninstallation completed with ${problems.length} error(s): ${problems.join('; ')}`,
  );
}

/** The state that the steps of one uninstallation share. */
interface Removal {
  readonly cluster: Cluster;
  readonly release: Release;
  readonly history: readonly Release[];
  readonly options: UninstallOptions;
  readonly kept: Info[];
  readonly deleted: Info[];
}

type Step = (removal: Removal) => Coroutine;

/** Returns the steps whose error ends the command, and those that then all run, even if one fails. */
function planSteps({ release, options }: Removal): { required: Step[]; attempted: Step[] } {
  const { keepsHistory } = options;
  if (release.info.status !== 'uninstalled') {
    return {
      required: [markUninstalling, hooks('pre-delete'), record, deleteObjects],
      attempted: [awaitDeletion, hooks('post-delete'), keepsHistory ? closeHistory : eraseHistory],
    };
  }
  if (keepsHistory) throw new HelmError(`the release named "${release.name}" is already deleted`);
  return { required: [eraseHistory], attempted: [] };
}

const hooks =
  (event: string): Step =>
  ({ cluster, release, options }) =>
    runHooks(cluster, release, event, { ...options, isServerSide: true });

const record: Step = ({ cluster, release }) => cluster.releases.record(release);

function* markUninstalling({ cluster, release }: Removal): Coroutine {
  setStatus(release, 'uninstalling', 'Deletion in progress (or silently failed)');
  release.info.deleted = timestamp(cluster.helm.nowMs);
}

function* deleteObjects({ cluster, release, options, kept, deleted }: Removal): Coroutine {
  const failure = `failed to delete release: ${release.name}`;
  for (const info of yield* cluster.build(release.manifest, failure)) {
    if (isKept(info.object)) kept.push(info);
    else deleted.unshift(info);
  }
  yield* prefixErrors(failure, cluster.delete(deleted, options.propagationPolicy));
}

function* awaitDeletion({ cluster, deleted, options }: Removal): Coroutine {
  if (options.waits) yield* waitUntilDeleted(cluster, deleted, options.timeoutMs);
}

function* closeHistory({ cluster: { releases }, release, options }: Removal): Coroutine {
  setStatus(release, 'uninstalled', options.description || 'Uninstallation complete');
  yield* releases.record(release);
  yield* releases.supersedeDeployed(release.name);
}

function* eraseHistory({ cluster: { releases }, history }: Removal): Coroutine {
  for (const revision of history)
    yield* prefixErrors('uninstall: Failed to purge the release', releases.delete(revision));
}
