/** Creates the objects that a release needs but does not own: its CRDs and its Namespace. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Info } from '../../kubectl/targets.ts';
import { crdsOf } from '../chart/chart.ts';
import { processDependencies } from '../chart/dependencies.ts';
import { HelmError, prefixErrors } from '../errors.ts';
import type { ApplyOptions, Cluster } from './cluster.ts';
import type { ChartRequest, DeployOptions } from './render-release.ts';
import { waitUntilReady } from './wait.ts';

const crdTimeoutMs = 60_000;
const dryRunWarning =
  'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.';

/** Makes the API server serve the kinds in `crds/` of a chart and its enabled subcharts. */
export function* ensureCrds(
  cluster: Cluster,
  { chart, values }: ChartRequest,
  options: DeployOptions,
): Coroutine {
  if (crdsOf(chart).length === 0) return;
  if (options.dryRun !== 'none') return cluster.helm.log('WARN', dryRunWarning);
  const written: Info[] = [];
  // Rendering prints the warnings later.
  for (const { name, data } of crdsOf(processDependencies(chart, values, () => {}))) {
    const failure = `failed to install CRD ${name.slice(name.lastIndexOf('/crds/') + 1)}`;
    const infos = yield* cluster.build(data, failure);
    if (infos.length === 0) throw new HelmError(`${failure}: resources are empty`);
    written.push(...(yield* prefixErrors(failure, ensureObjects(cluster, infos, options))));
  }
  yield* waitUntilReady(cluster, written, crdTimeoutMs);
  cluster.forgetResources();
}

export function* ensureNamespace(
  cluster: Cluster,
  name: string,
  { isServerSide }: ApplyOptions,
): Coroutine {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } };
  const infos = yield* cluster.build(JSON.stringify(namespace), 'namespace');
  yield* ensureObjects(cluster, infos, { isServerSide });
}

/** Applies objects, or without server-side apply creates the missing ones. Returns those written. */
function* ensureObjects(
  cluster: Cluster,
  infos: readonly Info[],
  options: ApplyOptions,
): Coroutine<Info[]> {
  const needed: Info[] = [];
  for (const info of infos)
    if (options.isServerSide || (yield* cluster.get(info)) === undefined) needed.push(info);
  return yield* cluster.create(needed, options);
}
