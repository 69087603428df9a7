/** The messages between the manager and the agents, and their timings. */
import type { LogLine } from '../../host/runtime/logs.ts';
import type { PublishedPort, Task, TaskState } from './store.ts';

export const managerPort = 2377;
export const heartbeatMs = 5_000;
export const missedHeartbeats = 3;
/** How long the manager waits before it starts a lost task's replacement. */
export const restartDelayMs = 5_000;

export type Assignment = Readonly<
  Pick<Task, 'id' | 'serviceId' | 'name' | 'template' | 'desiredState' | 'state'>
>;

/** A published port with the running tasks behind it. */
export interface MeshRoute extends PublishedPort {
  readonly backends: readonly { readonly taskId: string; readonly nodeIp: string }[];
}

export interface TaskStatus {
  readonly taskId: string;
  readonly state: TaskState;
  readonly error: string;
}

export interface LogQuery {
  readonly taskIds: readonly string[];
  /** Selects the lines from this time, and before `to`. */
  readonly from: number;
  readonly to: number;
  /** The greatest number of lines for each task. */
  readonly tail: number;
}

export type TaskLogLine = LogLine & { readonly taskId: string };

export interface JoinRequest {
  readonly type: 'swarm-join';
  readonly token: string;
  readonly hostname: string;
  readonly ip: string;
}

export type JoinResponse =
  | { readonly type: 'swarm-joined'; readonly nodeId: string; readonly secret: string }
  | { readonly type: 'swarm-refused'; readonly error: string };

export type AgentMessage =
  | JoinRequest
  | { readonly type: 'swarm-session'; readonly nodeId: string; readonly secret: string }
  | { readonly type: 'swarm-heartbeat' }
  | ({ readonly type: 'swarm-status' } & TaskStatus)
  | { readonly type: 'swarm-logs'; readonly id: number; readonly lines: readonly TaskLogLine[] };

export type ManagerMessage =
  | JoinResponse
  | { readonly type: 'swarm-heartbeat' }
  | {
      readonly type: 'swarm-assignments';
      readonly tasks: readonly Assignment[];
      readonly routes: readonly MeshRoute[];
    }
  | { readonly type: 'swarm-get-logs'; readonly id: number; readonly query: LogQuery };
