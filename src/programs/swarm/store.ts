/** The objects of a swarm, and the files that keep them. Follows moby/swarmkit's api package. */
import type { Files } from '../../host/index.ts';
import { fnv1a } from '../../kernel/fnv.ts';
import type { Site } from '../../kernel/index.ts';

export type Availability = 'active' | 'pause' | 'drain';

export interface SwarmNode {
  readonly id: string;
  /** Stands for the node's certificate: its agent must present it. */
  readonly secret: string;
  readonly role: 'manager' | 'worker';
  readonly hostname: string;
  readonly ip: string;
  readonly createdAt: number;
  state: 'unknown' | 'ready' | 'down';
  availability: Availability;
  labels: Readonly<Record<string, string>>;
}

export interface PublishedPort {
  /** 0 lets the manager choose one. */
  readonly published: number;
  readonly target: number;
}

/** The part of a service that its tasks copy. A change to it replaces them. */
export interface TaskTemplate {
  /** The image's name with its tag. */
  readonly image: string;
  /** The digest that the registry reported for the image. Empty if it could not be asked. */
  readonly digest: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly ports: readonly PublishedPort[];
  /** The number of updates with `--force`. */
  readonly forceUpdate: number;
}

export interface UpdateConfig {
  /** 0 means all tasks at once. */
  readonly parallelism: number;
  readonly delayMs: number;
  readonly failureAction: 'pause' | 'continue' | 'rollback';
}

export interface ServiceSpec {
  readonly name: string;
  readonly mode: 'replicated' | 'global';
  readonly replicas: number;
  readonly constraints: readonly string[];
  readonly template: TaskTemplate;
  readonly updateConfig: UpdateConfig;
}

export interface UpdateStatus {
  readonly isRollback: boolean;
  readonly startedAt: number;
  phase: 'started' | 'paused' | 'completed';
  message: string;
  completedAt?: number;
  /** The tasks that this update has created. */
  readonly taskIds: string[];
}

export interface Service {
  readonly id: string;
  readonly createdAt: number;
  updatedAt: number;
  spec: ServiceSpec;
  previousSpec?: ServiceSpec | undefined;
  update?: UpdateStatus | undefined;
}

/** The states of a task. It only moves forward, and has ended in all those after `running`. */
const taskStates = [
  'pending',
  'assigned',
  'preparing',
  'ready',
  'starting',
  'running',
  'complete',
  'shutdown',
  'failed',
  'rejected',
  'orphaned',
] as const;

export type TaskState = (typeof taskStates)[number];

export const isAfter = (state: TaskState, other: TaskState): boolean =>
  taskStates.indexOf(state) > taskStates.indexOf(other);

export const hasEnded = (state: TaskState): boolean => isAfter(state, 'running');

export interface Task {
  readonly id: string;
  readonly serviceId: string;
  /** The replica's number, or the node's id in a global service. */
  readonly slot: string;
  /** `SERVICE.SLOT`. */
  readonly name: string;
  readonly template: TaskTemplate;
  /** A task whose desired state is `ready` starts after this time, once the task `replaces` has ended. */
  readonly startAt: number;
  readonly replaces: string;
  /** Empty until the task is scheduled. */
  nodeId: string;
  desiredState: 'ready' | 'running' | 'shutdown' | 'remove';
  state: TaskState;
  error: string;
  changedAt: number;
  runningAt?: number;
}

/** Whether a task is meant to run, now or after its delay. */
export const isWanted = ({ desiredState }: Pick<Task, 'desiredState'>): boolean =>
  desiredState === 'ready' || desiredState === 'running';

/** The manager's state. Lists have their oldest item first, and times are in ms since 1970. */
export interface Store {
  readonly id: string;
  /** The part of a join token that identifies the swarm's certificate authority. */
  readonly caDigest: string;
  workerSecret: string;
  nodes: SwarmNode[];
  services: Service[];
  tasks: Task[];
}

export const nodeOf = ({ nodes }: Store, id: string): SwarmNode | undefined =>
  nodes.find((node) => node.id === id);

export const tasksOf = ({ tasks }: Store, { id }: Service): Task[] =>
  tasks.filter(({ serviceId }) => serviceId === id);

/** A node's own record of the swarm that it is in. */
export interface Membership {
  readonly nodeId: string;
  readonly secret: string;
  readonly ip: string;
  readonly managerIp: string;
  readonly isManager: boolean;
}

/** Returns 25 random digits and letters. Users type them again, so a session records them. */
export function newSwarmId(site: Site, kind: string): string {
  const random = site.randomFor('id', `swarm ${kind}`);
  const drawn = Array.from({ length: 25 }, () => random.below(36).toString(36)).join('');
  return site.choices.choose(`id swarm ${kind} on ${site.name}`, drawn);
}

export const storePath = '/var/lib/docker/swarm/raft/store';

const checksumOf = (json: string): string => (fnv1a(json) >>> 0).toString(16);

/** Saves a value as a line of JSON and a line with its checksum. */
export function saveRecord(files: Files, path: string, json: string): void {
  files.write(path, `${json}\n${checksumOf(json)}\n`, 0o600);
}

/** Reads a saved value. Returns undefined if the file is missing or damaged. */
export function loadRecord<T>(files: Files, path: string): T | undefined {
  const [json = '', checksum] = (files.read(path) ?? '').split('\n');
  return checksum === checksumOf(json) ? (JSON.parse(json) as T) : undefined;
}
