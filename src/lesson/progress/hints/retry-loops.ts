/** Follows Pods whose status alternates because the kubelet keeps retrying the same failure. */
import type { ContainerStatus, Pod } from '../../../api/types.gen.ts';
import type { Ms } from '../../../kernel/index.ts';

/** A Pod that has been ready for this long has left its loop. */
const recoveryMs: Ms = 5_000;

export interface RetryLoop {
  /** How the Pod fails, with its spec and labels. A change to any of them ends the loop. */
  readonly key: string;
  /** Infinity while the Pod is failing. */
  endsAt: Ms;
}

function failureOf({ state, lastState }: ContainerStatus): 'pull' | 'exit' | undefined {
  if (state?.waiting?.reason?.includes('ImagePull') === true) return 'pull';
  return (state?.terminated ?? lastState?.terminated) === undefined ? undefined : 'exit';
}

function keyOf({ metadata, spec, status }: Pod): string | undefined {
  const unfinished = (status?.initContainerStatuses ?? []).filter(({ ready }) => !ready);
  const failures = [...unfinished, ...(status?.containerStatuses ?? [])].map(failureOf);
  if (metadata.deletionTimestamp !== undefined || !failures.some(Boolean)) return undefined;
  return JSON.stringify([failures, spec, metadata.labels]);
}

export class RetryLoops {
  private readonly byUid = new Map<string, RetryLoop>();

  /** Records a write to a Pod. Returns the Pod's loop if the write only continues it. */
  handleWrite(now: Ms, pod: Pod, isGone: boolean): RetryLoop | undefined {
    const { uid } = pod.metadata;
    const key = isGone ? undefined : keyOf(pod);
    const loop = this.byUid.get(uid);
    if (loop !== undefined && loop.key === key) {
      const isReady = pod.status?.containerStatuses?.every(({ ready }) => ready) === true;
      loop.endsAt = isReady ? Math.min(loop.endsAt, now + recoveryMs) : Infinity;
      return loop;
    }
    if (loop !== undefined) loop.endsAt = now;
    if (key === undefined) this.byUid.delete(uid);
    else this.byUid.set(uid, { key, endsAt: Infinity });
    return undefined;
  }
}
