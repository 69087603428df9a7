/** The rule for HorizontalPodAutoscalers. */
import type { Deployment, HorizontalPodAutoscaler, Pod } from '../../../api/types.gen.ts';
import type { Examination, Findings } from '../examination.ts';
import { followFirst } from '../findings.ts';
import { activePods, isOutdated, sourcesWithImage, workloadOf } from '../objects.ts';
import { checkConditions } from './conditions.ts';
import { described, originOf } from './objects.ts';
import { missingObject } from './references.ts';

export async function examineAutoscaler(
  autoscaler: HorizontalPodAutoscaler,
  examination: Examination,
): Promise<Findings> {
  const {
    scaleTargetRef: { kind, name },
    metrics = [],
  } = autoscaler.spec;
  if (!/^(Deployment|StatefulSet|ReplicaSet|ReplicationController)$/.test(kind))
    return checkConditions(autoscaler, examination);
  const target = examination.cluster.find<Deployment>(kind, name, autoscaler.metadata.namespace);
  if (target === undefined) return [missingObject(autoscaler, kind, name, examination)];
  const sources = metrics.flatMap(
    ({ resource, containerResource }) => containerResource ?? resource ?? [],
  );
  if (sources.length === 0) return checkConditions(autoscaler, examination);
  const servers = sourcesWithImage(examination, /metrics-server/).map(({ owner }) => owner);
  if (servers.length === 0) return described(autoscaler, { is: 'autoscalerWithoutMetrics' });
  // A Pod may have requests that its template lacks, from its limits or from a LimitRange.
  const isCurrent = (pod: Pod): boolean =>
    workloadOf(pod, examination) === target && !isOutdated(pod, examination);
  const { containers = [], resources } = examination.once(activePods).find(isCurrent)?.spec ?? {};
  for (const source of sources.filter((one) => one.target.type === 'Utilization')) {
    if (!('container' in source) && resources?.requests?.[source.name] !== undefined) continue;
    const lacking = containers.find(
      (one) =>
        !('container' in source && source.container !== one.name) &&
        one.resources?.requests?.[source.name] === undefined,
    );
    if (lacking)
      return described(autoscaler, {
        is: 'autoscalerWithoutRequest',
        container: lacking.name,
        resource: source.name,
        ...originOf(target, examination),
      });
  }
  return followFirst(servers, examination);
}
