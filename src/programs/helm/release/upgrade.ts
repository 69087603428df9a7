/** Upgrades a release to a new chart or new values. Follows helm/helm pkg/action/upgrade.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Info } from '../../kubectl/targets.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf, prefixErrors, wrapError } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import { coalesceTables } from '../values/coalesce.ts';
import { valuesFromJson } from '../values/values.ts';
import { cancellable } from './cancel.ts';
import { type Cluster, connect, isSameObject } from './cluster.ts';
import { HookRunner } from './hooks.ts';
import { usesServerSide, waitIfAsked } from './options.ts';
import { findAdopted } from './ownership.ts';
import { computedValues } from './print-release.ts';
import { type Release, releaseNameProblem, setStatus } from './release.ts';
import {
  type ChartRequest,
  type DeployOptions,
  checkDeployOptions,
  renderRevision,
} from './render-release.ts';
import { buildBoth, rollBack } from './rollback.ts';

export interface UpgradeOptions extends DeployOptions {
  /** The flag that says what becomes of the last revision's values, if one was given. */
  readonly valuesFlag: 'reset-values' | 'reuse-values' | 'reset-then-reuse-values' | undefined;
  /** The value of `--server-side`. */
  readonly serverSide: string;
  readonly maxHistory: number;
  readonly cleansUp: boolean;
}

export function* upgradeRelease(
  helm: HelmContext,
  request: ChartRequest,
  given: UpgradeOptions,
): Coroutine<Release> {
  const cluster = yield* connect(helm);
  checkDeployOptions(given);
  const { last, current } = yield* findRevisions(cluster, request.name);
  const isServerSide = usesServerSide(given.serverSide, last.apply_method);
  const options = { ...given, isServerSide, migratesFields: current.apply_method !== 'ssa' };
  const release = yield* prepare(cluster, request, { last, current }, options);
  const [before, after] = yield* buildBoth(cluster, current, release);
  const added = after.filter((info) => !before.some((one) => isSameObject(one, info)));
  const adopted = yield* prefixErrors(
    'unable to continue with update',
    findAdopted(cluster, added, { release, takesOwnership: options.takesOwnership }),
  );
  if (options.dryRun !== 'none') {
    release.info.description = options.description || 'Dry run complete';
    return release;
  }
  yield* cluster.releases.create(release, options.maxHistory);
  const created: Info[] = [];
  function* perform(): Coroutine {
    const hooks = new HookRunner(cluster, release, options);
    yield* prefixErrors('pre-upgrade hooks failed', hooks.run('pre-upgrade'));
    yield* cluster.update([...before, ...adopted], after, options, created);
    yield* waitIfAsked(cluster, after, options);
    yield* prefixErrors('post-upgrade hooks failed', hooks.run('post-upgrade'));
  }
  try {
    yield* cancellable(helm, release.name, perform());
  } catch (error) {
    yield* fail(cluster, release, { error, created }, options);
  }
  current.info.status = 'superseded';
  yield* cluster.releases.record(current);
  setStatus(release, 'deployed', options.description || 'Upgrade complete');
  yield* cluster.releases.update(release);
  return release;
}

interface Revisions {
  readonly last: Release;
  /** The revision that is replaced: the last deployed one, if there is one. */
  readonly current: Release;
}

function* findRevisions({ releases }: Cluster, name: string): Coroutine<Revisions> {
  if (releaseNameProblem(name) !== undefined)
    throw new HelmError(`release name is invalid: ${name}`);
  const history = yield* releases.history(name);
  const last = history.at(-1);
  if (last?.info.status.startsWith('pending-'))
    throw new HelmError('another operation (install/upgrade/rollback) is in progress');
  const current =
    history.findLast(({ info }) => info.status === 'deployed') ??
    (['failed', 'superseded'].includes(last?.info.status ?? '') ? last : undefined);
  if (!last || !current) throw new HelmError(`"${name}" has no deployed releases`);
  return { last, current };
}

function* prepare(
  cluster: Cluster,
  request: ChartRequest,
  { last, current }: Revisions,
  options: UpgradeOptions,
): Coroutine<Release> {
  const { helm } = cluster;
  const { name, namespace } = current;
  const version = last.version + 1;
  const { notes, ...rendered } = yield* renderRevision(
    helm,
    withEarlierValues(helm, request, current, options),
    { ...options, cluster, release: { name, namespace, revision: version, isUpgrade: true } },
  );
  const labels = Object.entries({ ...last.labels, ...options.labels });
  return {
    ...rendered,
    name,
    namespace,
    info: {
      first_deployed: current.info.first_deployed,
      last_deployed: timestamp(helm.nowMs),
      description: 'Preparing upgrade',
      status: 'pending-upgrade',
      notes,
    },
    version,
    apply_method: options.isServerSide ? 'ssa' : 'csa',
    labels: Object.fromEntries(labels.filter(([, value]) => value !== 'null')),
  };
}

/** Without a flag, the earlier values are kept only if no new ones are given. */
function withEarlierValues(
  helm: HelmContext,
  request: ChartRequest,
  current: Release,
  { valuesFlag }: UpgradeOptions,
): ChartRequest {
  if (valuesFlag === 'reset-values') return request;
  const earlier = valuesFromJson(current.config ?? {});
  if (valuesFlag === undefined)
    return Object.keys(request.values).length === 0 ? { ...request, values: earlier } : request;
  const values = coalesceTables(request.values, earlier, helm.warn);
  if (valuesFlag === 'reset-then-reuse-values') return { ...request, values };
  const defaults = valuesFromJson(computedValues(helm, current));
  return { ...request, values, chart: { ...request.chart, values: defaults } };
}

/** Records the failure, cleans up and rolls back as the flags say. Always throws. */
function* fail(
  cluster: Cluster,
  release: Release,
  { error, created }: { error: unknown; created: readonly Info[] },
  options: UpgradeOptions,
): Coroutine<never> {
  const { name } = release;
  const message = messageOf(error);
  const during = (step: string) =>
    `an error occurred while ${step}. original upgrade error: ${message}`;
  cluster.helm.log('WARN', 'upgrade failed', { name, error: message });
  setStatus(release, 'failed', `Upgrade "${name}" failed: ${message}`);
  yield* cluster.releases.record(release);
  if (options.cleansUp)
    yield* prefixErrors(during('cleaning up resources'), cluster.delete(created));
  if (!options.rollsBackOnFailure) throw error;
  const history = yield* cluster.releases.history(name);
  const good = history.findLast(({ info }) => ['superseded', 'deployed'].includes(info.status));
  if (good === undefined) {
    throw wrapError(
      'unable to find a previously successful release when attempting to rollback. original upgrade error',
      error,
    );
  }
  const rollback = { version: good.version, maxHistory: 0, cleansUp: false, isDryRun: false };
  yield* prefixErrors(
    during('rolling back the release'),
    rollBack(cluster, name, { ...options, ...rollback }),
  );
  throw wrapError(
    `release ${name} failed, and has been rolled back due to rollback-on-failure being set`,
    error,
  );
}
