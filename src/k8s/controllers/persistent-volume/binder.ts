/**
 * Binds claims to volumes, and reclaims volumes whose claim is gone. An unbound or lost claim is retried
 * every 15 s. The rules are those of pkg/controller/volume/persistentvolume/pv_controller.go.
 *
 * Simplified (Volumes; note hostPathDeletion): No provisioner is built in: install the local-path-provisioner add-on for
 * dynamic provisioning. The reclaim policy `Recycle` is not supported. `Delete` on a hostPath
 * volume under /tmp removes the PersistentVolume, but not its files.
 */
import { keyOf } from '../../../api/object.ts';
import { storageClassOf } from '../../../api/storage.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.gen.ts';
import {
  type ApiWrite,
  type ObjectEvent,
  type Reason,
  type ReconcileResult,
  type ReconcileView,
  bindCompleted,
  bindVolumeToClaim,
  boundByController,
  defineController,
  enqueueSelf,
  findMatchingVolume,
  isVolumeBoundToClaim,
  nothingToDo,
  objectEvent,
  volumeMismatch,
  waitsForConsumer,
} from '../../client/index.ts';
import { isTerminating } from '../owner.ts';
import { updateVolumePhase } from './phase.ts';
import { provisionClaim, withDefaultClass } from './provisioning.ts';
import { reclaimVolume } from './reclaim.ts';

/** The default of `--pvclaimbinder-sync-period`. */
const retryMs = 15_000;
const selectedNode = 'volume.kubernetes.io/selected-node';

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
  reconcile,
});

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  if (!key.includes('/')) {
    const volume = view.get('PersistentVolume', key);
    return volume === undefined ? nothingToDo : followClaim(view, volume);
  }
  const claim = view.get('PersistentVolumeClaim', key);
  if (claim === undefined) return nothingToDo;
  const { volumeName } = claim.spec;
  const volume = volumeName ? view.get('PersistentVolume', volumeName) : undefined;
  const link = !volumeName
    ? 'unnamed'
    : !volume
      ? 'missing'
      : volume.spec.claimRef
        ? 'claimed'
        : 'free';
  const rule = claimRules[link][wasBound(claim) ? 'bound' : 'unbound'];
  return rule(view, claim, volume as PersistentVolume);
}

/** Plans for a claim. Only the rules of `free` and `claimed` get a volume. */
type ClaimRule = (
  view: ReconcileView,
  claim: PersistentVolumeClaim,
  volume: PersistentVolume,
) => ReconcileResult;

/** The rules for a claim, by the state of the volume that it names and by whether it was bound. */
const claimRules: Record<
  'unnamed' | 'missing' | 'free' | 'claimed',
  Record<'unbound' | 'bound', ClaimRule>
> = {
  unnamed: {
    unbound: obtainVolume,
    bound: (_, claim) => lose(claim, 'ClaimLost', dataLoss('reference to')),
  },
  missing: {
    unbound: (_, claim) => wait(claim),
    bound: (_, claim) => lose(claim, 'ClaimLost', dataLoss('its')),
  },
  free: {
    unbound(view, claim, volume) {
      const mismatch = volumeMismatch(volume, claim);
      if (mismatch === undefined) return bind(view, claim, volume);
      const message = `Cannot bind to requested volume "${volume.metadata.name}": ${mismatch}`;
      return wait(claim, objectEvent(claim, 'Warning', 'VolumeMismatch', message));
    },
    bound: bind,
  },
  claimed: {
    unbound(view, claim, volume) {
      if (isVolumeBoundToClaim(volume, claim)) return bind(view, claim, volume);
      const message = `volume "${volume.metadata.name}" already bound to a different claim.`;
      return wait(claim, objectEvent(claim, 'Warning', 'FailedBinding', message));
    },
    bound(view, claim, volume) {
      const uid = volume.spec.claimRef?.uid;
      if (uid === undefined || uid === claim.metadata.uid) return bind(view, claim, volume);
      const message = 'Two claims are bound to the same volume, this one is bound incorrectly';
      return lose(claim, 'ClaimMisbound', message);
    },
  },
};

const dataLoss = (what: string): string =>
  `Bound claim has lost ${what} PersistentVolume. Data on the volume is lost!`;

const wasBound = ({ metadata }: PersistentVolumeClaim): boolean =>
  metadata.annotations?.[bindCompleted] !== undefined;

/** Binds a claim to a matching volume, or else asks for a new volume. */
function obtainVolume(view: ReconcileView, claim: PersistentVolumeClaim): ReconcileResult {
  const storageClass = view.get('StorageClass', storageClassOf(claim));
  const isDelayed = waitsForConsumer(storageClass);
  const volume = findMatchingVolume(claim, view.of('PersistentVolume').list(), { isDelayed });
  if (volume !== undefined) return bind(view, claim, volume);
  const defaulting = withDefaultClass(view, claim);
  if (defaulting !== undefined) return { writes: [defaulting] };
  const obstacle = provisioningObstacle(view, claim, isDelayed);
  if (obstacle !== undefined) return wait(claim, objectEvent(claim, 'Normal', ...obstacle));
  const { write, event } = provisionClaim(claim, storageClass);
  return write === undefined ? wait(claim, event) : { writes: [write], events: [event] };
}

/** Returns why no provisioner can be asked yet, or undefined if one can. */
function provisioningObstacle(
  view: ReconcileView,
  claim: PersistentVolumeClaim,
  isDelayed: boolean,
): [reason: string, message: string] | undefined {
  const { name, namespace = '', annotations } = claim.metadata;
  if (storageClassOf(claim) === '')
    return [
      'FailedBinding',
      'no persistent volumes available for this claim and no storage class is set',
    ];
  if (!isDelayed || annotations?.[selectedNode] !== undefined) return undefined;
  const pods = view
    .of('Pod')
    .inNamespace(namespace)
    .filter((pod) => !pod.spec.nodeName && !isTerminating(pod))
    .filter(({ spec }) =>
      spec.volumes?.some((one) => one.persistentVolumeClaim?.claimName === name),
    )
    .map(({ metadata }) => metadata.name);
  const noun = pods.length > 1 ? 'pods' : 'pod';
  return pods.length === 0
    ? ['WaitForFirstConsumer', 'waiting for first consumer to be created before binding']
    : ['WaitForPodScheduled', `waiting for ${noun} ${pods.join(',')} to be scheduled`];
}

/** Makes the first write that a binding still lacks. That write triggers the next reconcile. */
function bind(
  view: ReconcileView,
  claim: PersistentVolumeClaim,
  volume: PersistentVolume,
): ReconcileResult {
  const { metadata, spec } = claim;
  const { name } = volume.metadata;
  const { claimRef, accessModes, capacity } = volume.spec;
  const because: Reason = ['{} does for {}', name, metadata.name];
  const lacking = [
    claimRef?.uid === metadata.uid ? [] : [updateVolume(bindVolumeToClaim(volume, claim), because)],
    setVolumePhase(view, volume, 'Bound'),
    spec.volumeName === name && wasBound(claim)
      ? []
      : [updateClaim(withVolume(claim, name), because)],
    setClaimPhase(claim, 'Bound', { accessModes, capacity }),
  ];
  return { writes: lacking.find((writes) => writes.length > 0) ?? [] };
}

function withVolume(claim: PersistentVolumeClaim, volumeName: string): PersistentVolumeClaim {
  const { metadata, spec } = claim;
  const chosen = spec.volumeName ? {} : { [boundByController]: 'yes' };
  const annotations = { ...metadata.annotations, ...chosen, [bindCompleted]: 'yes' };
  return { ...claim, metadata: { ...metadata, annotations }, spec: { ...spec, volumeName } };
}

const wait = (claim: PersistentVolumeClaim, ...events: ObjectEvent[]): ReconcileResult => ({
  writes: setClaimPhase(claim, 'Pending'),
  events,
  requeueAfterMs: retryMs,
});

function lose(claim: PersistentVolumeClaim, reason: string, message: string): ReconcileResult {
  const writes = setClaimPhase(claim, 'Lost');
  // A volume of the same name may come back.
  if (writes.length === 0) return { writes, requeueAfterMs: retryMs };
  return { writes, events: [objectEvent(claim, 'Warning', reason, message)] };
}

/** Makes a volume Bound if its claim names it, and Available or Released if no claim wants it. */
function followClaim(view: ReconcileView, volume: PersistentVolume): ReconcileResult {
  const { uid, namespace, name } = volume.spec.claimRef ?? {};
  const claim = uid ? view.get('PersistentVolumeClaim', `${namespace}/${name}`) : undefined;
  if (uid && claim?.metadata.uid !== uid) return reclaimVolume(volume, view.nowMs);
  if (claim && !claim.spec.volumeName) return nothingToDo;
  const isWanted = claim?.spec.volumeName === volume.metadata.name;
  const isSurplus =
    claim !== undefined &&
    !isWanted &&
    volume.metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined &&
    volume.spec.persistentVolumeReclaimPolicy === 'Delete';
  if (isSurplus) return reclaimVolume(volume, view.nowMs);
  const writes = setVolumePhase(view, volume, isWanted ? 'Bound' : 'Available');
  if (isWanted || !claim) return { writes };
  // The claim has another volume. The phase changes first, and then the reference.
  return writes.length > 0 ? { writes, requeueAfterMs: 1 } : { writes: [dropClaimRef(volume)] };
}

/** Removes a volume's claimRef. One that the user wrote loses only its UID. */
function dropClaimRef(volume: PersistentVolume): ApiWrite {
  const { [boundByController]: byController, ...annotations } = volume.metadata.annotations ?? {};
  const { claimRef: { uid: _uid, ...claimRef } = {}, ...spec } = volume.spec;
  const body = {
    ...volume,
    metadata: { ...volume.metadata, annotations },
    spec: byController === undefined ? { ...spec, claimRef } : spec,
  };
  return updateVolume(body, ['the claim of {} has another volume', volume.metadata.name]);
}

const setVolumePhase = (view: ReconcileView, volume: PersistentVolume, phase: string): ApiWrite[] =>
  volume.status?.phase === phase ? [] : [updateVolumePhase(volume, phase, view.nowMs)];

function setClaimPhase(claim: PersistentVolumeClaim, phase: string, details?: object): ApiWrite[] {
  if (claim.status?.phase === phase) return [];
  const body = { ...claim, status: { ...details, phase } };
  const because: Reason = ['{} is {}', claim.metadata.name, phase];
  return [{ ...updateClaim(body, because), subresource: 'status' }];
}

const updateVolume = (body: PersistentVolume, because: Reason): ApiWrite => ({
  verb: 'update',
  kind: 'PersistentVolume',
  key: body.metadata.name,
  body,
  because,
});

const updateClaim = (body: PersistentVolumeClaim, because: Reason): ApiWrite => ({
  verb: 'update',
  kind: 'PersistentVolumeClaim',
  key: keyOf(body),
  body,
  because,
});
