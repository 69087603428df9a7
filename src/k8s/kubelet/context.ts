/**
 * The interfaces through which the kubelet's parts use the kubelet. Each part declares what it
 * needs, here or in its own file, so that it can be read and tested alone. Upstream passes the same
 * dependencies to each manager (pkg/kubelet/kubelet.go, NewMainKubelet).
 */
import type { Pod } from '../../api/types.gen.ts';
import type { Machine, Process } from '../../host/index.ts';
import type { ContainerRuntime } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { EventDraft } from '../client/event-recorder.ts';
import type { DaemonTimers } from './daemon-timers.ts';
import type { KubeletConfig } from './config.ts';
import type { Task } from './task.ts';

/** The kubelet's process, machine, configuration, runtime, timers and log. */
export interface NodeContext {
  readonly process: Process;
  readonly machine: Machine;
  readonly config: KubeletConfig;
  readonly runtime: ContainerRuntime;
  readonly timers: DaemonTimers;
  /**
   * Writes a line to the kubelet's log.
   * @param location such as `kubelet.go:2450`.
   */
  log(severity: 'I' | 'W' | 'E', location: string, message: string): void;
}

/** The context for working on a Pod. */
export interface PodContext extends NodeContext {
  /** Runs a coroutine that ends with the kubelet. @param begun as in `runTask`. */
  run<R>(coroutine: Coroutine<R>, ended: (result: R) => void, begun?: (task: Task) => void): Task;
  /** Writes an Event about a Pod (about its mirror, if it is a static one). */
  recordEvent(pod: Pod, draft: EventDraft): void;
}
