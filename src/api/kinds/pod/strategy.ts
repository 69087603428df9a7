/** Prepares a Pod for a write. Follows pkg/registry/core/pod/strategy.go. */
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { isDeepEqual } from '../../equal.ts';
import type { WriteContext } from '../../kind.ts';
import type { Pod, PodStatus } from '../../types.gen.ts';
import { withField } from '../path-copy.ts';
import { withGeneration } from '../strategy.ts';
import { mergeLabelKeys } from './label-keys.ts';
import { computeQos } from './qos.ts';

export function preparePod(
  next: Pod,
  previous: Pod | undefined,
  subresource: '' | 'status',
  context?: WriteContext,
): Pod {
  if (previous === undefined)
    return withGeneration(
      { ...mergeLabelKeys(next), status: freshStatus(next, context?.release) },
      1,
    );
  if (subresource === 'status') return prepareStatus(next, previous);
  const wanted =
    context?.subresource === 'ephemeralcontainers'
      ? onlyEphemeral(next, previous)
      : context?.subresource === 'resize'
        ? onlyResources(next, previous, context.release)
        : next;
  const kept = withField(wanted, 'status', previous.status as PodStatus);
  const generation = previous.metadata.generation ?? 0;
  const isChanged = generation > 0 && !isDeepEqual(wanted.spec, previous.spec);
  return withGeneration(kept, isChanged ? generation + 1 : generation);
}

/** A write to `ephemeralcontainers` changes only the ephemeral containers. */
function onlyEphemeral({ metadata, spec }: Pod, previous: Pod): Pod {
  const { resourceVersion, managedFields } = metadata;
  const kept = { ...previous.metadata, resourceVersion, managedFields };
  const { ephemeralContainers } = spec ?? { containers: [] };
  return {
    ...previous,
    metadata: kept as Pod['metadata'],
    spec: copyField(previous.spec!, 'ephemeralContainers', ephemeralContainers),
  };
}

/** A write to `resize` changes only resources. */
function onlyResources({ metadata, spec }: Pod, previous: Pod, release: string): Pod {
  const { resourceVersion, managedFields } = metadata;
  const kept = { ...previous.metadata, resourceVersion, managedFields };
  let resized = previous.spec;
  for (const list of ['containers', 'initContainers'] as const) {
    if (list === 'initContainers' && !releaseHas(release, 'sidecarResize')) continue;
    const containers = previous.spec[list]?.map((container) => {
      const next = spec?.[list]?.find(({ name }) => name === container.name);
      return next === undefined ? container : copyField(container, 'resources', next.resources);
    });
    resized = copyField(resized, list, containers);
  }
  if (releaseHas(release, 'InPlacePodLevelResourcesVerticalScaling'))
    resized = copyField(resized, 'resources', spec?.resources);
  return { ...previous, metadata: kept as Pod['metadata'], spec: resized };
}

function freshStatus(pod: Pod, release: string | undefined): PodStatus {
  const status: PodStatus = { phase: 'Pending', qosClass: computeQos(pod, release) };
  if ((pod.spec?.schedulingGates ?? []).length === 0) return status;
  return { ...status, conditions: [gated] };
}

const gated = {
  type: 'PodScheduled',
  status: 'False',
  lastProbeTime: null,
  lastTransitionTime: null,
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
} as unknown as NonNullable<PodStatus['conditions']>[number];

/** A status write keeps the spec, the owner references, the deletion time and the QoS class. */
function prepareStatus(next: Pod, previous: Pod): Pod {
  const { ownerReferences, deletionTimestamp } = previous.metadata;
  let metadata = next.metadata;
  if (metadata.ownerReferences !== ownerReferences) {
    metadata = copyField(metadata, 'ownerReferences', ownerReferences);
  }
  if (metadata.deletionTimestamp !== deletionTimestamp) {
    metadata = copyField(metadata, 'deletionTimestamp', deletionTimestamp);
  }
  const kept = withField(withField(next, 'spec', previous.spec!), 'metadata', metadata);
  const qosClass = previous.status?.qosClass;
  if (qosClass === undefined || kept.status?.qosClass === qosClass) return kept;
  return { ...kept, status: { ...kept.status, qosClass } };
}

function copyField<T extends object, K extends keyof T>(object: T, key: K, value: T[K]): T {
  const next = { ...object, [key]: value };
  if (value === undefined) delete next[key];
  return next;
}
