/**
 * Upgrades a release to a new chart or new values. The rules are those of helm/helm
 * pkg/action/upgrade.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, prefixErrors } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import { coalesceTables } from '../values/coalesce.ts';
import { valuesFromJson } from '../values/values.ts';
import { connect } from './cluster.ts';
import { usesServerSide } from './options.ts';
import { computedValues } from './print-release.ts';
import { type Release, type ReleaseStatus, releaseNameProblem, setStatus } from './release.ts';
import {
  type ChartRequest,
  type DeployOptions,
  checkDeployOptions,
  renderRevision,
} from './render-release.ts';
import { rollBack } from './rollback.ts';
import {
  type Procedure,
  type Rollout,
  adoptObjects,
  buildObjects,
  cleanUpIfAsked,
  recordFailure,
  rollOut,
  storeRevision,
  supersedeReplaced,
} from './rollout.ts';

export interface UpgradeOptions extends DeployOptions {
  /** The flag that says what becomes of the last revision's values, if one was given. */
  readonly valuesFlag: 'reset-values' | 'reuse-values' | 'reset-then-reuse-values' | undefined;
  /** The value of `--server-side`. */
  readonly serverSide: string;
  readonly maxHistory: number;
  readonly cleansUp: boolean;
}

const upgrade: Procedure<UpgradeOptions> = {
  command: 'upgrade',
  checks: [buildObjects, adoptObjects],
  setup: [storeRevision],
  isCancellable: true,
  errorPrefixes: { preHooks: 'pre-upgrade hooks failed', postHooks: 'post-upgrade hooks failed' },
  onSuccess: [supersedeReplaced, markDeployed],
  onFailure: () => [
    logFailure,
    recordFailure('Upgrade'),
    (rollout, message) => cleanUpIfAsked(rollout, originalError(message)),
    rollBackIfAsked,
  ],
};

const originalError = (message: string): string => `. original upgrade error: ${message}`;

export function* upgradeRelease(
  helm: HelmContext,
  request: ChartRequest,
  given: UpgradeOptions,
): Coroutine<Release> {
  const { name } = request;
  const cluster = yield* connect(helm);
  checkDeployOptions(given);
  if (releaseNameProblem(name)) throw new HelmError(`release name is invalid: ${name}`);
  const { last, replaced } = startingPoint(name, yield* cluster.releases.history(name));
  const options = {
    ...given,
    isServerSide: usesServerSide(given.serverSide, last.apply_method),
    migratesFields: replaced.apply_method !== 'ssa',
  };
  const isDryRun = options.dryRun !== 'none';
  const identity = { name: replaced.name, namespace: replaced.namespace };
  const version = last.version + 1;
  const inherited = inheritance[options.valuesFlag ?? 'none'](helm, request, replaced);
  const { notes, ...content } = yield* renderRevision(helm, inherited, {
    ...options,
    cluster,
    release: { ...identity, revision: version, isUpgrade: true },
  });
  const labels = Object.entries({ ...last.labels, ...options.labels });
  const release: Release = {
    ...identity,
    ...content,
    version,
    info: {
      first_deployed: replaced.info.first_deployed,
      last_deployed: timestamp(helm.nowMs),
      status: 'pending-upgrade',
      description: isDryRun ? options.description || 'Dry run complete' : 'Preparing upgrade',
      notes,
    },
    apply_method: options.isServerSide ? 'ssa' : 'csa',
    labels: Object.fromEntries(labels.filter(([, value]) => value !== 'null')),
  };
  yield* rollOut(upgrade, { cluster, release, replaced, options, isDryRun });
  return release;
}

const newestWith = (
  revisions: readonly Release[],
  ...statuses: ReleaseStatus[]
): Release | undefined => revisions.findLast(({ info }) => statuses.includes(info.status));

/** Returns the last revision, and the one that an upgrade replaces. Throws if it cannot start. */
function startingPoint(name: string, history: Release[]): { last: Release; replaced: Release } {
  const last = history.at(-1);
  if (last?.info.status.startsWith('pending-'))
    throw new HelmError('another operation (install/upgrade/rollback) is in progress');
  const replaced =
    newestWith(history, 'deployed') ?? newestWith(history.slice(-1), 'failed', 'superseded');
  if (last && replaced) return { last, replaced };
  throw new HelmError(`"${name}" has no deployed releases`);
}

type Inheritance = (helm: HelmContext, request: ChartRequest, replaced: Release) => ChartRequest;

const withOldValues: Inheritance = (helm, request, { config = {} }) => ({
  ...request,
  values: coalesceTables(request.values, valuesFromJson(config), helm.warn),
});

/** The values that an upgrade takes from the replaced revision, for each flag. */
const inheritance: Record<NonNullable<UpgradeOptions['valuesFlag']> | 'none', Inheritance> = {
  none: (helm, request, replaced) =>
    Object.keys(request.values).length > 0 ? request : withOldValues(helm, request, replaced),
  'reset-values': (_, request) => request,
  'reset-then-reuse-values': withOldValues,
  'reuse-values': (helm, request, replaced) => ({
    ...withOldValues(helm, request, replaced),
    chart: { ...request.chart, values: valuesFromJson(computedValues(helm, replaced)) },
  }),
};

function markDeployed({ cluster, release, options }: Rollout<UpgradeOptions>): Coroutine {
  setStatus(release, 'deployed', options.description || 'Upgrade complete');
  return cluster.releases.update(release);
}

function* logFailure({ cluster, release }: Rollout, message: string): Coroutine {
  cluster.helm.log('WARN', 'upgrade failed', { name: release.name, error: message });
}

function* rollBackIfAsked(
  { cluster, release: { name }, options }: Rollout<UpgradeOptions>,
  message: string,
): Coroutine {
  if (!options.rollsBackOnFailure) return;
  const target = newestWith(yield* cluster.releases.history(name), 'superseded', 'deployed');
  if (target === undefined)
    throw new HelmError(
      `unable to find a previously successful release when attempting to rollback${originalError(message)}`,
    );
  const own = { version: target.version, maxHistory: 0, cleansUp: false, isDryRun: false };
  yield* prefixErrors(
    `an error occurred while rolling back the release${originalError(message)}`,
    rollBack(cluster, name, { ...options, ...own }),
  );
  throw new HelmError(
    `release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${message}`,
  );
}
