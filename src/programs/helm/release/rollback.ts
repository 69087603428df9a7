/** Rolls a release back, as a new revision. Follows helm/helm pkg/action/rollback.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Info } from '../../kubectl/targets.ts';
import { HelmError, messageOf, prefixErrors, wrapError } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import type { Cluster } from './cluster.ts';
import { HookRunner } from './hooks.ts';
import { type RolloutOptions, usesServerSide, waitIfAsked } from './options.ts';
import { withOwner } from './ownership.ts';
import { type Release, releaseNameProblem, setStatus } from './release.ts';
import { releaseNotFound, systemLabels } from './storage.ts';

export interface RollbackOptions extends RolloutOptions {
  /** The revision to return to; 0 is the one before the last. */
  readonly version: number;
  /** The value of `--server-side`. */
  readonly serverSide: string;
  readonly maxHistory: number;
  readonly cleansUp: boolean;
  readonly isDryRun: boolean;
}

export function* rollBack(cluster: Cluster, name: string, options: RollbackOptions): Coroutine {
  if (releaseNameProblem(name) !== undefined)
    throw new HelmError(`prepareRollback: Release name is invalid: ${name}`);
  if (options.version < 0) throw new HelmError('invalid release revision');
  const history = yield* cluster.releases.history(name);
  const current = history.at(-1);
  if (current === undefined) throw new HelmError(releaseNotFound);
  const version = options.version || current.version - 1;
  const previous = history.find((revision) => revision.version === version);
  if (previous === undefined) throw new HelmError(`release has no ${version} version`);
  const isServerSide = usesServerSide(options.serverSide, previous.apply_method);
  if (options.isDryRun) return;
  const target: Release = {
    ...previous,
    info: {
      first_deployed: current.info.first_deployed,
      last_deployed: timestamp(cluster.helm.nowMs),
      description: `Rollback to ${version}`,
      status: 'pending-rollback',
      notes: previous.info.notes,
    },
    version: current.version + 1,
    apply_method: isServerSide ? 'ssa' : 'csa',
    labels: Object.fromEntries(
      Object.entries(previous.labels).filter(([key]) => !systemLabels.includes(key)),
    ),
  };
  yield* cluster.releases.create(target, options.maxHistory);
  yield* perform(cluster, current, target, { ...options, isServerSide, migratesFields: true });
  yield* cluster.releases.supersedeDeployed(name);
  target.info.status = 'deployed';
  yield* cluster.releases.update(target);
}

function* perform(
  cluster: Cluster,
  current: Release,
  target: Release,
  options: RollbackOptions,
): Coroutine {
  const { helm, releases } = cluster;
  const [before, after] = yield* buildBoth(cluster, current, target);
  const hooks = new HookRunner(cluster, target, options);
  yield* hooks.run('pre-rollback');
  const created: Info[] = [];
  try {
    yield* cluster.update(before, after, options, created);
  } catch (error) {
    const description = `Rollback "${target.name}" failed: ${messageOf(error)}`;
    helm.log('WARN', description);
    current.info.status = 'superseded';
    setStatus(target, 'failed', description);
    yield* releases.record(current);
    yield* releases.record(target);
    if (options.cleansUp)
      yield* prefixErrors('an error occurred while cleaning up resources', cluster.delete(created));
    throw error;
  }
  try {
    yield* waitIfAsked(cluster, after, options);
  } catch (error) {
    setStatus(target, 'failed', `Release "${target.name}" failed: ${messageOf(error)}`);
    yield* releases.record(target);
    throw wrapError(`release ${target.name} failed`, error);
  }
  yield* hooks.run('post-rollback');
}

/** Returns the objects of the current revision, and those of the one that replaces it. */
export function* buildBoth(
  cluster: Cluster,
  current: Release,
  target: Release,
): Coroutine<[Info[], Info[]]> {
  const failure = (which: string) =>
    `unable to build kubernetes objects from ${which} release manifest`;
  const before = yield* cluster.build(current.manifest, failure('current'));
  return [before, withOwner(yield* cluster.build(target.manifest, failure('new')), target)];
}
