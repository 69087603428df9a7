/** Renders a chart as a revision of a release, with the facts of a cluster. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { groupVersion, resourceOfKind, resourcePath } from '../../kubectl/discovery.ts';
import { isNotFound } from '../../kubectl/errors.ts';
import type { Chart } from '../chart/chart.ts';
import { chartToJson } from '../chart/load.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf } from '../errors.ts';
import { type Capabilities, defaultCapabilities } from '../render/capabilities.ts';
import type { LookupQuery, ReleaseOptions } from '../render/engine.ts';
import { formatDocument } from '../render/manifests.ts';
import { renderChart } from '../render/render.ts';
import { type Values, valuesToJson } from '../values/values.ts';
import type { Cluster } from './cluster.ts';
import type { DryRun, RolloutOptions } from './options.ts';
import type { Release } from './release.ts';
import { systemLabels } from './storage.ts';

/** A chart and the values that the user supplied for it. */
export interface ChartRequest {
  readonly name: string;
  readonly chart: Chart;
  readonly values: Values;
}

/** The options that `install` and `upgrade` share. */
export interface DeployOptions extends RolloutOptions {
  readonly dryRun: DryRun;
  readonly description: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly rollsBackOnFailure: boolean;
  readonly takesOwnership: boolean;
  readonly hidesSecrets: boolean;
  readonly skipsSchema: boolean;
  readonly hasSubchartNotes: boolean;
}

export function checkDeployOptions({ hidesSecrets, dryRun, labels }: DeployOptions): void {
  if (hidesSecrets && dryRun === 'none')
    throw new HelmError('hiding Kubernetes secrets requires a dry-run mode');
  if (Object.keys(labels).some((key) => systemLabels.includes(key))) {
    throw new HelmError(
      `user supplied labels contains system reserved label name. System labels: [${systemLabels.join(' ')}]`,
    );
  }
}

export function* capabilitiesOf(cluster: Cluster): Coroutine<Capabilities> {
  const resources = yield* cluster.resources();
  const kinds = resources.map((resource) => `${groupVersion(resource)}/${resource.kind}`);
  return {
    kubeVersion: String(cluster.version['gitVersion']),
    apiVersions: [...new Set([...resources.map(groupVersion), ...kinds])],
  };
}

/** Answers the template function `lookup`. */
export function* lookUp(
  cluster: Cluster,
  { apiVersion, kind, namespace, name }: LookupQuery,
): Coroutine<JsonObject | string | undefined> {
  const resources = yield* cluster.resources();
  const resource = resourceOfKind(resources, apiVersion, kind);
  if (resource === undefined) {
    return resources.some((one) => groupVersion(one) === apiVersion)
      ? undefined
      : `unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}: the server could not find the requested resource`;
  }
  try {
    return yield* cluster.kube.request({
      path: resourcePath(resource, namespace, name || undefined),
    });
  } catch (error) {
    return isNotFound(error) ? undefined : messageOf(error);
  }
}

/** The parts of a revision that come from its chart. */
type RenderedRevision = Pick<Release, 'chart' | 'config' | 'manifest' | 'hooks'> & {
  readonly notes: string;
};

/** @param options without `cluster`, Helm's default capabilities apply. */
export function* renderRevision(
  helm: HelmContext,
  { chart, values }: ChartRequest,
  options: DeployOptions & { cluster: Cluster | undefined; release: ReleaseOptions },
): Coroutine<RenderedRevision> {
  const { cluster, release, skipsSchema, hasSubchartNotes } = options;
  const rendered = yield* renderChart(chart, values, {
    release,
    capabilities: cluster ? yield* capabilitiesOf(cluster) : defaultCapabilities(),
    process: helm.process,
    warn: helm.warn,
    skipsSchema,
    hasSubchartNotes,
    ...(cluster && options.dryRun !== 'client' && { lookup: (query) => lookUp(cluster, query) }),
  });
  const documents = rendered.manifests.map(({ path, content, kind, apiVersion }) => {
    const isHidden = options.hidesSecrets && kind === 'Secret' && apiVersion === 'v1';
    return formatDocument(
      path,
      isHidden ? '# HIDDEN: The Secret output has been suppressed' : content,
    );
  });
  return {
    chart: chartToJson(rendered.chart),
    config: valuesToJson(values),
    manifest: documents.join(''),
    hooks: rendered.hooks.map(({ weight, delete_policies, output_log_policies, ...hook }) => ({
      ...hook,
      last_run: { phase: '' },
      weight: weight || undefined,
      delete_policies: delete_policies.length > 0 ? delete_policies : undefined,
      output_log_policies: output_log_policies.length > 0 ? output_log_policies : undefined,
    })),
    notes: rendered.notes,
  };
}
