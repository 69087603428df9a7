/**
 * Binds claims to volumes, and reclaims volumes whose claim is gone. An unbound claim is retried
 * every 15 s. Upstream: pkg/controller/volume/persistentvolume/pv_controller.go.
 *
 * Simplified (Volumes): No provisioner is built in: install the local-path-provisioner add-on for
 * dynamic provisioning. The reclaim policy `Recycle` is not supported. `Delete` on a hostPath
 * volume under /tmp removes the PersistentVolume, but not its files.
 */
import { keyOf } from '../../../api/object.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/types.gen.ts';
import {
  type ObjectEvent,
  bindCompleted,
  boundByController,
  defineController,
  findMatchingVolume,
  isVolumeBoundToClaim,
  enqueueSelf,
  volumeMismatch,
  type ReconcileResult,
  bindVolumeToClaim,
  nothingToDo,
  type ReconcileView,
  waitsForConsumer,
  type ApiWrite,
  type Reason,
  objectEvent,
} from '../../client/index.ts';
import { provisionClaim, withDefaultClass } from './provisioning.ts';
import { updateVolumePhase } from './phase.ts';
import { reclaimVolume } from './reclaim.ts';
import { storageClassOf } from '../../../api/storage.ts';

/** --pvclaimbinder-sync-period. */
const syncPeriodMs = 15_000;

export const persistentVolumeBinder = defineController({
  name: 'persistentvolume-controller',
  workers: 1,
  watches: {
    PersistentVolume: (volume) => {
      const { claimRef } = volume.spec;
      const claim = claimRef === undefined ? [] : [`${claimRef.namespace}/${claimRef.name}`];
      return [...enqueueSelf(volume), ...claim];
    },
    PersistentVolumeClaim: (claim) =>
      claim.spec.volumeName ? [...enqueueSelf(claim), claim.spec.volumeName] : enqueueSelf(claim),
  },
  reads: ['StorageClass', 'Pod'],
  reconcile: (view, key) => (key.includes('/') ? syncClaim(view, key) : syncVolume(view, key)),
});

function syncClaim(view: ReconcileView, key: string): ReconcileResult {
  const claim = view.get('PersistentVolumeClaim', key);
  if (claim === undefined) return nothingToDo;
  if (claim.metadata.annotations?.[bindCompleted] !== undefined) return syncBoundClaim(view, claim);
  return claim.spec.volumeName ? syncPreboundClaim(view, claim) : syncUnboundClaim(view, claim);
}

function syncUnboundClaim(view: ReconcileView, claim: PersistentVolumeClaim): ReconcileResult {
  const storageClass = view.get('StorageClass', storageClassOf(claim));
  const isDelayed = waitsForConsumer(storageClass);
  const volume = findMatchingVolume(claim, view.of('PersistentVolume').list(), { isDelayed });
  if (volume !== undefined) return bind(volume, claim, view.nowMs);
  const classed = withDefaultClass(view, claim);
  if (classed !== undefined) return { writes: [classed] };
  const { annotations } = claim.metadata;
  const isPlaced = annotations?.['volume.kubernetes.io/selected-node'] !== undefined;
  if (isDelayed && !isPlaced) return keepPending(claim, [waitingEvent(view, claim)]);
  if (storageClassOf(claim) !== '') {
    const { event, write } = provisionClaim(claim, storageClass);
    return write === undefined ? keepPending(claim, [event]) : { writes: [write], events: [event] };
  }
  return keepPending(claim, [
    objectEvent(
      claim,
      'Normal',
      'FailedBinding',
      'no persistent volumes available for this claim and no storage class is set',
    ),
  ]);
}

/** Returns the Event that explains why a WaitForFirstConsumer claim still waits. */
function waitingEvent(view: ReconcileView, claim: PersistentVolumeClaim): ObjectEvent {
  const uses = ({ spec, metadata }: Pod) =>
    !spec.nodeName &&
    metadata.deletionTimestamp === undefined &&
    spec.volumes?.some((one) => one.persistentVolumeClaim?.claimName === claim.metadata.name);
  const names = view
    .of('Pod')
    .inNamespace(claim.metadata.namespace ?? '')
    .filter(uses)
    .map(({ metadata }) => metadata.name);
  if (names.length === 0) {
    return objectEvent(
      claim,
      'Normal',
      'WaitForFirstConsumer',
      'waiting for first consumer to be created before binding',
    );
  }
  const message =
    names.length > 1
      ? `waiting for pods ${names.join(',')} to be scheduled`
      : `waiting for pod ${names[0]} to be scheduled`;
  return objectEvent(claim, 'Normal', 'WaitForPodScheduled', message);
}

const keepPending = (
  claim: PersistentVolumeClaim,
  events: readonly ObjectEvent[],
): ReconcileResult => ({
  writes: claim.status?.phase === 'Pending' ? [] : [updateClaimStatus(claim, { phase: 'Pending' })],
  events,
  requeueAfterMs: syncPeriodMs,
});

function syncPreboundClaim(view: ReconcileView, claim: PersistentVolumeClaim): ReconcileResult {
  const name = claim.spec.volumeName ?? '';
  const volume = view.get('PersistentVolume', name);
  if (volume === undefined) return keepPending(claim, []);
  if (volume.spec.claimRef === undefined) {
    const why = volumeMismatch(volume, claim);
    if (why === undefined) return bind(volume, claim, view.nowMs);
    return keepPending(claim, [
      objectEvent(
        claim,
        'Warning',
        'VolumeMismatch',
        `Cannot bind to requested volume "${name}": ${why}`,
      ),
    ]);
  }
  if (isVolumeBoundToClaim(volume, claim)) return bind(volume, claim, view.nowMs);
  return keepPending(claim, [
    objectEvent(
      claim,
      'Warning',
      'FailedBinding',
      `volume "${name}" already bound to a different claim.`,
    ),
  ]);
}

function syncBoundClaim(view: ReconcileView, claim: PersistentVolumeClaim): ReconcileResult {
  const name = claim.spec.volumeName ?? '';
  const volume = view.get('PersistentVolume', name);
  if (name === '') {
    return markLost(
      claim,
      'ClaimLost',
      'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!',
    );
  }
  if (volume === undefined) {
    return markLost(
      claim,
      'ClaimLost',
      'Bound claim has lost its PersistentVolume. Data on the volume is lost!',
    );
  }
  const owner = volume.spec.claimRef?.uid;
  if (owner === undefined || owner === claim.metadata.uid) return bind(volume, claim, view.nowMs);
  return markLost(
    claim,
    'ClaimMisbound',
    'Two claims are bound to the same volume, this one is bound incorrectly',
  );
}

const markLost = (claim: PersistentVolumeClaim, reason: string, message: string): ReconcileResult =>
  claim.status?.phase === 'Lost'
    ? nothingToDo
    : {
        writes: [updateClaimStatus(claim, { phase: 'Lost' })],
        events: [objectEvent(claim, 'Warning', reason, message)],
      };

/**
 * Performs the next of four steps: the volume's claimRef, its phase, the claim's volumeName, its
 * phase.
 */
function bind(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  nowMs: number,
): ReconcileResult {
  const because: Reason = ['{} does for {}', volume.metadata.name, claim.metadata.name];
  const { claimRef } = volume.spec;
  if (claimRef?.uid !== claim.metadata.uid) {
    const body = bindVolumeToClaim(volume, claim);
    const key = volume.metadata.name;
    return { writes: [{ verb: 'update', kind: 'PersistentVolume', key, body, because }] };
  }
  if (volume.status?.phase !== 'Bound') {
    return { writes: [updateVolumePhase(volume, 'Bound', nowMs)] };
  }
  const { annotations } = claim.metadata;
  if (
    claim.spec.volumeName !== volume.metadata.name ||
    annotations?.[bindCompleted] === undefined
  ) {
    const own = claim.spec.volumeName ? {} : { [boundByController]: 'yes' };
    const body = {
      ...claim,
      metadata: {
        ...claim.metadata,
        annotations: { ...annotations, ...own, [bindCompleted]: 'yes' },
      },
      spec: { ...claim.spec, volumeName: volume.metadata.name },
    };
    const write: ApiWrite = {
      verb: 'update',
      kind: 'PersistentVolumeClaim',
      key: keyOf(claim),
      body,
      because,
    };
    return { writes: [write] };
  }
  if (claim.status?.phase === 'Bound') return nothingToDo;
  const { accessModes, capacity } = volume.spec;
  return { writes: [updateClaimStatus(claim, { accessModes, capacity, phase: 'Bound' })] };
}

const updateClaimStatus = (claim: PersistentVolumeClaim, status: object): ApiWrite => ({
  verb: 'update',
  kind: 'PersistentVolumeClaim',
  key: keyOf(claim),
  subresource: 'status',
  body: { ...claim, status },
  because: ['{} is {}', claim.metadata.name, (status as { phase: string }).phase],
});

function syncVolume(view: ReconcileView, name: string): ReconcileResult {
  const volume = view.get('PersistentVolume', name);
  if (volume === undefined) return nothingToDo;
  const { claimRef } = volume.spec;
  const setPhase = (phase: string): ReconcileResult =>
    volume.status?.phase === phase
      ? nothingToDo
      : { writes: [updateVolumePhase(volume, phase, view.nowMs)] };
  if (claimRef === undefined || !claimRef.uid) return setPhase('Available');
  const claim = view.get('PersistentVolumeClaim', `${claimRef.namespace}/${claimRef.name}`);
  if (claim === undefined || claim.metadata.uid !== claimRef.uid)
    return reclaimVolume(volume, view.nowMs);
  if (!claim.spec.volumeName) return nothingToDo;
  return claim.spec.volumeName === name ? setPhase('Bound') : unbind(volume, view.nowMs);
}

/** Frees a volume whose claim is bound elsewhere. A claimRef that the user wrote keeps its name. */
function unbind(volume: PersistentVolume, nowMs: number): ReconcileResult {
  const { claimRef, ...spec } = volume.spec;
  const { [boundByController]: ours, ...annotations } = volume.metadata.annotations ?? {};
  const { uid: _, ...reserved } = claimRef ?? {};
  const body = {
    ...volume,
    metadata: { ...volume.metadata, annotations },
    spec: ours === undefined ? { ...spec, claimRef: reserved } : spec,
  };
  if (volume.status?.phase !== 'Available') {
    return { writes: [updateVolumePhase(volume, 'Available', nowMs)], requeueAfterMs: 1 };
  }
  return {
    writes: [
      {
        verb: 'update',
        kind: 'PersistentVolume',
        key: volume.metadata.name,
        body,
        because: ['the claim of {} has another volume', volume.metadata.name],
      },
    ],
  };
}
