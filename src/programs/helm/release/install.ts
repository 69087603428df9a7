/**
 * Installs a chart as a new release. The rules are those of helm/helm pkg/action/install.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf, prefixErrors } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import { type Cluster, connect } from './cluster.ts';
import { ensureCrds, ensureNamespace } from './prerequisites.ts';
import { type Release, releaseNameProblem, setStatus } from './release.ts';
import {
  type ChartRequest,
  type DeployOptions,
  checkDeployOptions,
  renderRevision,
} from './render-release.ts';
import {
  type Procedure,
  type Rollout,
  adoptObjects,
  buildObjects,
  recordFailure,
  rollOut,
  storeRevision,
} from './rollout.ts';
import { uninstallRelease } from './uninstall.ts';

export interface InstallOptions extends DeployOptions {
  readonly createsNamespace: boolean;
  readonly skipsCrds: boolean;
  /** Whether the name of a release that failed or was uninstalled may be used again. */
  readonly replaces: boolean;
}

const installation: Procedure<InstallOptions & { last: Release | undefined }> = {
  command: 'install',
  checks: [buildObjects, adoptObjects],
  setup: [createNamespaceIfAsked, supersedeUninstalled, storeRevision],
  isCancellable: true,
  errorPrefixes: { preHooks: 'failed pre-install', postHooks: 'failed post-install' },
  onSuccess: [markDeployed],
  onFailure: ({ options }) => [options.rollsBackOnFailure ? undo : recordFailure('Release')],
};

export function* installRelease(
  helm: HelmContext,
  request: ChartRequest,
  options: InstallOptions,
): Coroutine<Release> {
  const { name } = request;
  const isDryRun = options.dryRun !== 'none';
  const cluster = options.dryRun === 'client' ? undefined : yield* connectOrLog(helm);
  checkDeployOptions(options);
  const last = yield* checkName(helm, name, isDryRun ? undefined : cluster, options);
  if (cluster && !options.skipsCrds) yield* ensureCrds(cluster, request, options);
  const identity = { name, namespace: helm.namespace };
  const { notes, ...content } = yield* renderRevision(helm, request, {
    ...options,
    cluster,
    release: { ...identity, revision: 1, isUpgrade: false },
  });
  const now = timestamp(helm.nowMs);
  const release: Release = {
    ...identity,
    ...content,
    version: (last?.version ?? 0) + 1,
    info: {
      first_deployed: now,
      last_deployed: now,
      status: 'pending-install',
      description: isDryRun ? 'Dry run complete' : 'Initial install underway',
      notes,
    },
    apply_method: options.isServerSide ? 'ssa' : 'csa',
    labels: options.labels,
  };
  const settings = { ...options, migratesFields: true, last };
  if (cluster) yield* rollOut(installation, { cluster, release, isDryRun, options: settings });
  return release;
}

/** Throws if the name is invalid or in use. Returns the revision that `--replace` follows. */
export function* checkName(
  helm: HelmContext,
  name: string,
  cluster: Cluster | undefined,
  { replaces }: Pick<InstallOptions, 'replaces'>,
): Coroutine<Release | undefined> {
  const refusal = (reason: string) => {
    helm.log('ERROR', 'release name check failed', { error: reason });
    return new HelmError(`release name check failed: ${reason}`);
  };
  const problem = releaseNameProblem(name);
  if (problem !== undefined) throw refusal(`release name "${name}": ${problem}`);
  const last = cluster && (yield* lastReadableRevision(cluster, name));
  const reusable = replaces ? ['uninstalled', 'failed'] : [];
  if (last && !reusable.includes(last.info.status))
    throw refusal('cannot reuse a name that is still in use');
  return last;
}

/** Returns the last revision, or none on an error. A user who may not list Secrets fails later. */
function* lastReadableRevision(cluster: Cluster, name: string): Coroutine<Release | undefined> {
  try {
    return (yield* cluster.releases.history(name)).at(-1);
  } catch (error) {
    messageOf(error);
    return undefined;
  }
}

function* connectOrLog(helm: HelmContext): Coroutine<Cluster> {
  try {
    return yield* prefixErrors('cluster reachability check failed', connect(helm));
  } catch (error) {
    helm.log('ERROR', messageOf(error));
    throw error;
  }
}

function* createNamespaceIfAsked({ cluster, options }: Rollout<InstallOptions>): Coroutine {
  if (options.createsNamespace) yield* ensureNamespace(cluster, cluster.helm.namespace, options);
}

function* supersedeUninstalled(rollout: Rollout<{ last: Release | undefined }>): Coroutine {
  const { last } = rollout.options;
  if (last?.info.status !== 'uninstalled') return;
  setStatus(last, 'superseded', 'superseded by new release');
  yield* rollout.cluster.releases.update(last);
}

function markDeployed({ cluster, release, options }: Rollout<InstallOptions>): Coroutine {
  setStatus(release, 'deployed', options.description || 'Install complete');
  return cluster.releases.record(release);
}

function* undo({ cluster, release: { name }, options }: Rollout, message: string): Coroutine {
  yield* prefixErrors(
    `an error occurred while uninstalling the release. original install error: ${message}`,
    uninstallRelease(cluster, name, options),
  );
  throw new HelmError(
    `release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${message}`,
  );
}
