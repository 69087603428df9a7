/** The attach-detach controller's Events, which are about the Pods that wait for a volume. */
import type { PersistentVolume, Pod } from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { type ObjectEvent, objectEvent } from '../../client/index.ts';

export const attachSucceeded = (pod: Pod, { metadata }: PersistentVolume): ObjectEvent =>
  objectEvent(
    pod,
    'Normal',
    'SuccessfulAttachVolume',
    `AttachVolume.Attach succeeded for volume "${metadata.name}" `,
  );

export const attachFailed = (pod: Pod, { metadata }: PersistentVolume, why: string): ObjectEvent =>
  objectEvent(
    pod,
    'Warning',
    'FailedAttachVolume',
    `AttachVolume.Attach failed for volume "${metadata.name}" : ${why}`,
  );

export const timeoutError = ({ spec: { csi } }: PersistentVolume): string =>
  `timed out waiting for external-attacher of ${csi?.driver} CSI driver to attach volume ${csi?.volumeHandle}`;

/** Tells a Pod that its volume is on another node. Only Pods of its own namespace are named. */
export function multiAttachError(
  pod: Pod,
  { metadata }: PersistentVolume,
  users: readonly Pod[],
  release: string,
): ObjectEvent {
  const [title, ending] = releaseHas(release, 'waitingForDetachEvent')
    ? ['Waiting for detach', ', waiting on detach before it can be attached to another node']
    : ['Multi-Attach error', " and can't be attached to another"];
  const named = users.filter((user) => user.metadata.namespace === pod.metadata.namespace);
  const who = [
    named.length > 0 && `pod(s) ${named.map((user) => user.metadata.name).join(', ')}`,
    named.length < users.length && `${users.length - named.length} pod(s) in different namespaces`,
  ].filter(Boolean);
  const state =
    who.length > 0 ? `used by ${who.join(' and ')}` : `exclusively attached to one node${ending}`;
  const message = `${title} for volume "${metadata.name}" Volume is already ${state}`;
  return objectEvent(pod, 'Warning', 'FailedAttachVolume', message);
}
