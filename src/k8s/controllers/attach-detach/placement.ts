/** Decides what to do about one volume on one node: attach it, report it, wait, or detach it. */
import type { Node, PersistentVolume, Pod, VolumeAttachment } from '../../../api/types.gen.ts';
import {
  type ApiWrite,
  type Reason,
  type ReconcileResult,
  nothingToDo,
} from '../../client/index.ts';
import { isOutOfService, readyCondition } from '../node-lifecycle/taints.ts';
import { isTerminating } from '../owner.ts';
import { attachFailed, attachSucceeded, multiAttachError, timeoutError } from './events.ts';
import type { Facts } from './facts.ts';
import { allowsManyNodes, attachmentName } from './volumes.ts';

/** How long an unhealthy node may keep a volume that no Pod needs there. */
const maxWaitForUnmountMs = 360_000;
/** Upstream's loop notices a conflict within this time, so its Event follows `Scheduled`. */
const loopPeriodMs = 100;
const attachTimeoutMs = 120_000;
const firstRetryMs = 500;
const maxRetryMs = 122_000;

/** A volume on a node, which wants it, has it, or both. */
export interface Placement {
  readonly nodeName: string;
  readonly node: Node | undefined;
  readonly pods: readonly Pod[];
  readonly attachment: VolumeAttachment | undefined;
}

export interface VolumeState {
  readonly uniqueName: string;
  readonly volume: PersistentVolume;
  /** The placements with an attachment that has not failed, or that get one in this reconcile. */
  readonly holders: Placement[];
  readonly facts: Facts;
  readonly release: string;
  readonly forcesDetach: boolean;
}

export function planPlacement(placement: Placement, state: VolumeState): ReconcileResult {
  const { nodeName, node, pods, attachment } = placement;
  const inUse = `${nodeName} uses it`;
  // A deleted Node never reports that it has unmounted the volume.
  const isInUse = node
    ? node.status?.volumesInUse?.includes(state.uniqueName) === true
    : state.facts.held(inUse);
  if (isInUse) state.facts.state(inUse);
  if (attachment === undefined || isTerminating(attachment)) {
    const because: Reason = ['{} is not attached to {}', state.volume.metadata.name, nodeName];
    const writes = reportInStatus(placement, state, false, because);
    if (writes.length > 0 || pods.length === 0) return { writes };
    if (attachment === undefined) return attach(placement, state);
    // A detach that works is awaited in silence.
    return attachment.status?.detachError ? reportFailure(placement, state) : nothingToDo;
  }
  if (pods.length === 0) return detach(placement, state, isInUse);
  return attachment.status?.attached
    ? reportSuccess(placement, state)
    : reportFailure(placement, state);
}

function attach(placement: Placement, state: VolumeState): ReconcileResult {
  const { nodeName, pods } = placement;
  const { volume, holders, facts, release } = state;
  if (holders.length > 0 && !allowsManyNodes(volume)) {
    const users = holders.flatMap((holder) => holder.pods);
    const leftMs = loopPeriodMs - facts.state(`${nodeName} waits for another node`);
    if (leftMs > 0) return { writes: [], requeueAfterMs: leftMs + 1 };
    const told = facts.isNew(`${nodeName} was told to wait`) ? pods : [];
    return { writes: [], events: told.map((pod) => multiAttachError(pod, volume, users, release)) };
  }
  holders.push(placement);
  const name = attachmentName(volume, nodeName);
  const source = { persistentVolumeName: volume.metadata.name };
  const body = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name },
    spec: { attacher: volume.spec.csi?.driver, nodeName, source },
  };
  const pod = pods[0]?.metadata.name ?? '';
  const because: Reason = ['{} needs {} on {}', pod, volume.metadata.name, nodeName];
  return { writes: [{ verb: 'create', kind: 'VolumeAttachment', key: name, body, because }] };
}

function reportSuccess(placement: Placement, state: VolumeState): ReconcileResult {
  const { nodeName, pods } = placement;
  const { volume, facts } = state;
  const because: Reason = ['{} is attached to {}', volume.metadata.name, nodeName];
  const writes = reportInStatus(placement, state, true, because);
  const told = facts.isNew(`${nodeName} has it`) && writes.length > 0 ? pods : [];
  return { writes, events: told.map((pod) => attachSucceeded(pod, volume)) };
}

/** Repeats the attacher's error at growing intervals, or says that the attacher does not answer. */
function reportFailure(
  { nodeName, pods, attachment }: Placement,
  { volume, facts }: VolumeState,
): ReconcileResult {
  const error = attachment?.metadata.deletionTimestamp
    ? 'volume attachment is being deleted'
    : attachment?.status?.attachError?.message;
  const ageMs = facts.state(`${nodeName} ${error === undefined ? 'waits' : 'fails'}`);
  let reports = 0;
  let nextMs = error === undefined ? attachTimeoutMs : 0;
  const attemptMs = nextMs;
  for (; nextMs <= ageMs; reports++)
    nextMs += attemptMs + Math.min(firstRetryMs * 2 ** reports, maxRetryMs);
  const told = reports > 0 && facts.isNew(`${nodeName} report ${reports} ${attemptMs}`) ? pods : [];
  return {
    writes: [],
    events: told.map((pod) => attachFailed(pod, volume, error ?? timeoutError(volume))),
    requeueAfterMs: nextMs - ageMs + 1,
  };
}

/** Detaches a volume that no Pod needs, once the node has unmounted it or is given up. */
function detach(placement: Placement, state: VolumeState, isInUse: boolean): ReconcileResult {
  const { nodeName, node, attachment } = placement;
  const { name } = state.volume.metadata;
  const leftMs = maxWaitForUnmountMs - state.facts.state(`${nodeName} does not need it`);
  const isHealthy = node !== undefined && readyCondition(node)?.status === 'True';
  let because: Reason;
  if (!isInUse) because = ['no Pod on {} uses {} any more', nodeName, name];
  else if (node && isOutOfService(node))
    because = ['{} is out of service, so {} is detached by force', nodeName, name];
  else if (isHealthy || !state.forcesDetach) return nothingToDo;
  else if (leftMs > 0) return { writes: [], requeueAfterMs: leftMs + 1 };
  else because = ['{} has not unmounted {} in six minutes', nodeName, name];
  const key = attachment?.metadata.name ?? '';
  return {
    writes: [
      ...reportInStatus(placement, state, false, because),
      { verb: 'delete', kind: 'VolumeAttachment', key, accepts: [404], because },
    ],
  };
}

/** Adds the volume to the Node's `volumesAttached` or removes it. A kubelet mounts only those. */
function reportInStatus(
  { node }: Placement,
  { uniqueName }: VolumeState,
  isAttached: boolean,
  because: Reason,
): ApiWrite[] {
  const listed = node?.status?.volumesAttached ?? [];
  const others = listed.filter(({ name }) => name !== uniqueName);
  if (node === undefined || others.length < listed.length === isAttached) return [];
  const next = isAttached ? [...others, { name: uniqueName, devicePath: '' }] : others;
  const { name, resourceVersion } = node.metadata;
  const body = {
    metadata: { resourceVersion },
    status: { volumesAttached: next.length > 0 ? next : null },
  };
  return [{ verb: 'patch', kind: 'Node', key: name, subresource: 'status', body, because }];
}
