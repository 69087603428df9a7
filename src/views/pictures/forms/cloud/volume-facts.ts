/** Reads the provider's disks with what happened to each, and the shared volumes. */
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { DiskRecord } from '../../../../trace/records.ts';
import type { FormContext } from '../../form.ts';
import { allOf } from '../network/shared.ts';
import type { PlacedPod } from '../placement/pod-facts.ts';

export interface VolumeFacts {
  readonly volume: PersistentVolume | undefined;
  readonly claim: PersistentVolumeClaim | undefined;
  /** The subject's existing Pods that use its claim. */
  readonly users: readonly PlacedPod[];
}

export interface DiskFacts extends VolumeFacts, Omit<DiskRecord, 'type'> {
  readonly provisionedAt: Ms | undefined;
  /** When its present attachment was complete. */
  readonly attachedAt: Ms | undefined;
  readonly detached: { readonly at: Ms; readonly from: string } | undefined;
  readonly resized: { readonly at: Ms; readonly from: number } | undefined;
  readonly deletedAt: Ms | undefined;
}

const usesClaim = ({ metadata, spec }: Pod, claim: PersistentVolumeClaim | undefined): boolean =>
  claim !== undefined &&
  metadata.namespace === claim.metadata.namespace &&
  (spec.volumes ?? []).some(
    ({ name, persistentVolumeClaim, ephemeral }) =>
      (ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName) ===
      claim.metadata.name,
  );

function factsOf(
  volume: PersistentVolume | undefined,
  pods: readonly PlacedPod[],
  { observer, changes }: FormContext,
): VolumeFacts {
  const uid = volume?.spec?.claimRef?.uid ?? '';
  const claim = (observer.objects.get(uid) ??
    changes.deleted.find(({ metadata }) => metadata.uid === uid)) as
    | PersistentVolumeClaim
    | undefined;
  return {
    volume,
    claim,
    users: pods.filter(({ pod, isGone }) => !isGone && usesClaim(pod, claim)),
  };
}

export function readDisks(pods: readonly PlacedPod[], context: FormContext): DiskFacts[] {
  const { observer, changes } = context;
  const history = observer.provider?.diskChangesSince(changes.start) ?? [];
  const deleted = history.flatMap(({ record }) => (record.state === 'deleted' ? record : []));
  const volumes = [...allOf('PersistentVolume', context), ...changes.deleted] as PersistentVolume[];
  return [...(observer.provider?.disks ?? []), ...deleted].map((disk) => {
    const own = history.filter(({ record }) => record.id === disk.id);
    const last = (change: string) => own.findLast((each) => each.change === change);
    const [detached, resized] = [last('disk-detached'), last('disk-resized')];
    const volume = volumes.find(({ spec }) => spec?.csi?.volumeHandle === disk.id);
    return {
      ...disk,
      ...factsOf(volume, pods, context),
      provisionedAt: last('disk-created')?.at,
      attachedAt: disk.state === 'attached' ? last('disk-attached')?.at : undefined,
      detached: detached && { at: detached.at, from: detached.before?.machine ?? '' },
      resized: resized && { at: resized.at, from: resized.before?.bytes ?? 0 },
      deletedAt: last('disk-deleted')?.at,
    };
  });
}

/** Returns the NFS volumes that have a claim. */
export const readShares = (pods: readonly PlacedPod[], context: FormContext): VolumeFacts[] =>
  allOf<PersistentVolume>('PersistentVolume', context)
    .filter(({ spec }) => spec?.nfs !== undefined || /\bnfs\b/.test(spec?.csi?.driver ?? ''))
    .map((volume) => factsOf(volume, pods, context))
    .filter(({ claim }) => claim !== undefined);

/** Returns the Pods that cannot start until a disk is attached to their node. */
export const podsWaitingFor = ({ users, state, machine }: DiskFacts): PlacedPod[] =>
  users.filter(
    ({ pod, machine: own }) =>
      own !== '' &&
      pod.status?.phase === 'Pending' &&
      pod.metadata.deletionTimestamp === undefined &&
      (state !== 'attached' || machine !== own),
  );
