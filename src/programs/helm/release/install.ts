/** Installs a chart as a new release. Follows helm/helm pkg/action/install.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Info } from '../../kubectl/targets.ts';
import { crdsOf } from '../chart/chart.ts';
import { processDependencies } from '../chart/dependencies.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf, prefixErrors, wrapError } from '../errors.ts';
import { timestamp } from '../timestamps.ts';
import { cancellable } from './cancel.ts';
import { type Cluster, connect } from './cluster.ts';
import { HookRunner } from './hooks.ts';
import { waitIfAsked } from './options.ts';
import { findAdopted, withOwner } from './ownership.ts';
import { type Release, releaseNameProblem, setStatus } from './release.ts';
import {
  type ChartRequest,
  type DeployOptions,
  checkDeployOptions,
  renderRevision,
} from './render-release.ts';
import { uninstallRelease } from './uninstall.ts';
import { waitUntilReady } from './wait.ts';

export interface InstallOptions extends DeployOptions {
  readonly createsNamespace: boolean;
  readonly skipsCrds: boolean;
  /** Whether the name of a release that failed or was uninstalled may be used again. */
  readonly replaces: boolean;
}

const crdTimeoutMs = 60_000;

export function* installRelease(
  helm: HelmContext,
  request: ChartRequest,
  options: InstallOptions,
): Coroutine<Release> {
  const { name } = request;
  const { namespace } = helm;
  const cluster = options.dryRun === 'client' ? undefined : yield* connectOrLog(helm);
  checkDeployOptions(options);
  const last = yield* checkName(
    helm,
    name,
    options.dryRun === 'none' ? cluster : undefined,
    options,
  );
  if (cluster !== undefined && !options.skipsCrds) yield* installCrds(cluster, request, options);
  const { notes, ...rendered } = yield* renderRevision(helm, request, {
    ...options,
    cluster,
    release: { name, namespace, revision: 1, isUpgrade: false },
  });
  const now = timestamp(helm.nowMs);
  const release: Release = {
    ...rendered,
    name,
    namespace,
    info: { first_deployed: now, last_deployed: now, status: 'pending-install', notes },
    version: (last?.version ?? 0) + 1,
    apply_method: options.isServerSide ? 'ssa' : 'csa',
    labels: options.labels,
  };
  const isDryRun = options.dryRun !== 'none';
  release.info.description = isDryRun ? 'Dry run complete' : 'Initial install underway';
  if (cluster === undefined) return release;
  const failure = 'unable to build kubernetes objects from release manifest';
  const objects = withOwner(yield* cluster.build(release.manifest, failure), release);
  const adopted = yield* prefixErrors(
    'unable to continue with install',
    findAdopted(cluster, objects, { release, takesOwnership: options.takesOwnership }),
  );
  if (isDryRun) return release;
  if (options.createsNamespace) yield* createNamespace(cluster, namespace, options);
  if (last?.info.status === 'uninstalled') {
    setStatus(last, 'superseded', 'superseded by new release');
    yield* cluster.releases.update(last);
  }
  yield* cluster.releases.create(release);
  try {
    yield* cancellable(helm, name, perform(cluster, release, { objects, adopted }, options));
  } catch (error) {
    yield* fail(cluster, release, error, options);
  }
  setStatus(release, 'deployed', options.description || 'Install complete');
  yield* cluster.releases.record(release);
  return release;
}

function* connectOrLog(helm: HelmContext): Coroutine<Cluster> {
  try {
    return yield* prefixErrors('cluster reachability check failed', connect(helm));
  } catch (error) {
    helm.log('ERROR', messageOf(error));
    throw error;
  }
}

/** Throws if the name is invalid or in use. Returns the revision that `--replace` follows. */
export function* checkName(
  helm: HelmContext,
  name: string,
  cluster: Cluster | undefined,
  { replaces }: Pick<InstallOptions, 'replaces'>,
): Coroutine<Release | undefined> {
  const failure = (error: string) => {
    helm.log('ERROR', 'release name check failed', { error });
    return new HelmError(`release name check failed: ${error}`);
  };
  const problem = releaseNameProblem(name);
  if (problem !== undefined) throw failure(`release name "${name}": ${problem}`);
  let last: Release | undefined;
  try {
    last = cluster && (yield* cluster.releases.history(name)).at(-1);
  } catch (error) {
    // A user who may not list Secrets gets the error of a later step.
    messageOf(error);
  }
  if (last === undefined || (replaces && ['uninstalled', 'failed'].includes(last.info.status)))
    return last;
  throw failure('cannot reuse a name that is still in use');
}

/** Creates the definitions in `crds/`. They do not belong to the release. */
function* installCrds(
  cluster: Cluster,
  { chart, values }: ChartRequest,
  options: InstallOptions,
): Coroutine {
  if (crdsOf(chart).length === 0) return;
  if (options.dryRun !== 'none') {
    const advice = 'Rendering may fail or contain inaccuracies.';
    return cluster.helm.log('WARN', `This chart or one of its subcharts contains CRDs. ${advice}`);
  }
  const created: Info[] = [];
  for (const { name, data } of crdsOf(processDependencies(chart, values, () => undefined))) {
    const failure = `failed to install CRD ${name.replace(/^.*\/(?=crds\/)/, '')}`;
    const infos = yield* cluster.build(data, failure);
    if (infos.length === 0) throw new HelmError(`${failure}: resources are empty`);
    created.push(...(yield* prefixErrors(failure, createMissing(cluster, infos, options))));
  }
  yield* waitUntilReady(cluster, created, crdTimeoutMs);
  cluster.forgetResources();
}

function* createNamespace(cluster: Cluster, name: string, options: InstallOptions): Coroutine {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } };
  const infos = yield* cluster.build(JSON.stringify(namespace), 'namespace');
  yield* createMissing(cluster, infos, { ...options, forcesConflicts: false });
}

/** Creates objects. Server-side apply also changes those that exist. */
function* createMissing(
  cluster: Cluster,
  infos: readonly Info[],
  options: InstallOptions,
): Coroutine<Info[]> {
  const wanted: Info[] = [];
  for (const info of infos)
    if (options.isServerSide || (yield* cluster.get(info)) === undefined) wanted.push(info);
  return yield* cluster.create(wanted, options);
}

function* perform(
  cluster: Cluster,
  release: Release,
  { objects, adopted }: { objects: readonly Info[]; adopted: readonly Info[] },
  options: InstallOptions,
): Coroutine {
  const hooks = new HookRunner(cluster, release, options);
  yield* prefixErrors('failed pre-install', hooks.run('pre-install'));
  if (adopted.length === 0) yield* cluster.create(objects, { isServerSide: options.isServerSide });
  else yield* cluster.update(adopted, objects, { ...options, migratesFields: true });
  yield* waitIfAsked(cluster, objects, options);
  yield* prefixErrors('failed post-install', hooks.run('post-install'));
}

/** Records the failure, or uninstalls the release. Always throws. */
function* fail(
  cluster: Cluster,
  release: Release,
  error: unknown,
  options: InstallOptions,
): Coroutine<never> {
  const { name } = release;
  setStatus(release, 'failed', `Release "${name}" failed: ${messageOf(error)}`);
  if (!options.rollsBackOnFailure) {
    yield* cluster.releases.record(release);
    throw error;
  }
  yield* prefixErrors(
    `an error occurred while uninstalling the release. original install error: ${messageOf(error)}`,
    uninstallRelease(cluster, name, options),
  );
  throw wrapError(
    `release ${name} failed, and has been uninstalled due to rollback-on-failure being set`,
    error,
  );
}
