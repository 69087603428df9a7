/**
 * Creates a claim for each of a Pod's `ephemeral` volumes. The Pod owns the claim. Upstream:
 * pkg/controller/volume/ephemeral/controller.go.
 */
import type { Pod } from '../../api/types.gen.ts';
import {
  defineController,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
} from '../client/index.ts';
import { controllerReference, isControlledBy, isTerminating } from './owner.ts';

const volumesOf = ({ spec }: Pod) => (spec?.volumes ?? []).filter(({ ephemeral }) => ephemeral);

export const ephemeralVolume = defineController({
  name: 'ephemeral_volume',
  watches: {
    Pod: (pod) =>
      volumesOf(pod).length === 0 ? [] : [`${pod.metadata.namespace}/${pod.metadata.name}`],
    PersistentVolumeClaim: ({ metadata }) =>
      (metadata.ownerReferences ?? [])
        .filter(({ kind, controller }) => kind === 'Pod' && controller)
        .map(({ name }) => `${metadata.namespace}/${name}`),
  },
  reconcile,
});

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const pod = view.get('Pod', key);
  if (pod === undefined || isTerminating(pod)) return nothingToDo;
  const { namespace, name } = pod.metadata;
  const missing: ApiWrite[] = [];
  for (const volume of volumesOf(pod)) {
    const claimName = `${name}-${volume.name}`;
    const claim = view.get('PersistentVolumeClaim', `${namespace}/${claimName}`);
    if (claim !== undefined && isControlledBy(claim, pod)) continue;
    if (claim !== undefined) return { writes: missing, events: [notOwnerEvent(pod, claimName)] };
    const { metadata, spec } = volume.ephemeral?.volumeClaimTemplate ?? {};
    missing.push({
      verb: 'create',
      kind: 'PersistentVolumeClaim',
      key: `${namespace}/${claimName}`,
      body: {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: {
          ...(metadata?.labels === undefined ? {} : { labels: metadata.labels }),
          ...(metadata?.annotations === undefined ? {} : { annotations: metadata.annotations }),
          name: claimName,
          ownerReferences: [controllerReference(pod)],
        },
        spec,
      },
      because: ['{} has an ephemeral volume {}', name, volume.name],
    });
  }
  return { writes: missing };
}

const notOwnerEvent = (about: Pod, claim: string) => ({
  about,
  draft: {
    type: 'Warning' as const,
    reason: 'EphemeralVolumeCreationFailed',
    message:
      `PVC "${about.metadata.namespace}/${claim}" was not created for pod ` +
      `"${about.metadata.namespace}/${about.metadata.name}" (pod is not owner)`,
  },
});
