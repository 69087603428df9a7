import type { Node, Pod } from '../../api/types.gen.ts';
import type { Fleet } from '../../host/fleet/fleet.ts';
import type { HollowPower } from '../../host/fleet/hollow-power.ts';
import type { Process } from '../../host/index.ts';
import type { ApiClient, EventRecorder, Informer } from '../../k8s/client/index.ts';
import type { DaemonTimers } from '../../k8s/kubelet/daemon-timers.ts';

/** The process, the connection and the caches that all hollow nodes share. */
export interface HollowContext {
  readonly process: Process;
  readonly fleet: Fleet;
  readonly power: HollowPower;
  readonly client: ApiClient;
  readonly timers: DaemonTimers;
  readonly recorder: EventRecorder;
  readonly nodes: Informer<Node>;
  readonly pods: Informer<Pod>;
}

/** The time until a failed request is repeated, in ms. */
export const retryMs = 5_000;
