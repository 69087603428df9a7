/** The context that a Pod's sync shares with the starts and stops of its containers. */
import type { Pod, Secret } from '../../api/types.gen.ts';
import type { EventDraft } from '../client/event-recorder.ts';
import type { BackOff } from './back-off.ts';
import type { PodContext } from './context.ts';
import type { EnvironmentInputs } from './environment.ts';
import { fieldPathOf } from './events.ts';
import type { ImageManager } from './image-manager.ts';
import type { ObjectReader } from './object-reader.ts';
import type { ProbeResults } from './pod-actions.ts';
import type { StartFailure } from './status.ts';
import type { Task } from './task.ts';
import type { MountedVolume, PodDisk } from './volumes.ts';

/** The parts of the kubelet that a sync uses. */
export interface SyncContext extends PodContext {
  readonly images: ImageManager;
  readonly restartBackOff: BackOff;
  readonly probes: ProbeResults;
  readonly disk: PodDisk;
  readonly reader: ObjectReader;
  environmentInputs(pod: Pod, podIp: string): EnvironmentInputs;
  sandboxFailed(pod: Pod, error: string): void;
  traceBackOff(pod: Pod, name: string, dueAt: number, delayMs: number): void;
}

/** The state that a Pod worker shares with its syncs. */
export interface PodSyncState {
  readonly pod: Pod;
  /** Why containers could not be started, by name. */
  readonly failures: Map<string, StartFailure>;
  /** The next attempt number by container name, for when the runtime's records are gone. */
  readonly attempts: Map<string, number>;
  /** Coroutines that run alongside the sync and are cancelled with it. */
  readonly tasks: Task[];
  volumes: ReadonlyMap<string, MountedVolume> | undefined;
  readonly imageVolumes: Map<string, MountedVolume>;
  /** Whether the content of a mounted volume may change. */
  hasLiveVolumes: boolean;
  pullSecrets?: readonly Secret[];
}

/** Writes an Event about one container of a Pod. */
export function recordFor(
  kubelet: SyncContext,
  pod: Pod,
  container: string,
  draft: EventDraft,
): void {
  kubelet.recordEvent(pod, { ...draft, fieldPath: fieldPathOf(pod, container) });
}
