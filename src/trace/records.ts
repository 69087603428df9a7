/**
 * History's records as those who read them see them: what was written to the API, what became of
 * machines, and what came from outside. Who writes them is free to add fields.
 */
import type { ApiObject } from '../api/object.ts';
import type { Reason } from '../k8s/client/reason.ts';
import type { TraceEntry } from '../kernel/index.ts';
import type { SetupRecord } from './setup-records.ts';

/** A change of an object, as the API server stored it. */
export interface WriteRecord {
  readonly type: 'write';
  readonly key: string;
  /** `create`, `update`; `delete` is the object's last: it is no longer there. */
  readonly verb: string;
  /** The user's name: `system:kube-scheduler`, `kubernetes-admin`. */
  readonly user: string;
  /** The reason that the client gave, if any. */
  readonly because: Reason | undefined;
  /** Number of the request. */
  readonly request: unknown;
  /** As it is now; of a deletion that has come to its end, as it was. */
  readonly object: ApiObject;
}

export interface PowerRecord {
  readonly type: 'power';
  readonly machine: string;
  readonly isOn: boolean;
  /** While it boots: when its operating system will be up. */
  readonly dueAt?: number;
}

export interface CableRecord {
  readonly type: 'cable';
  readonly machine: string;
  readonly isCut: boolean;
}

/** A command that was typed at a shell's prompt. */
export interface InputRecord {
  readonly type: 'input';
  readonly what: string;
}

/** A shell waits for a command on a terminal, or has got one. */
export interface PromptRecord {
  readonly type: 'prompt';
  readonly terminal: string;
  readonly isAtPrompt: boolean;
  readonly last: {
    /** With what the command before ended. */
    readonly status: number;
    /** What has ended since the prompt before, also inside scripts. */
    readonly programs: readonly EndedProgram[];
  };
}

export interface EndedProgram {
  /** As the shell gave them: without quotes, with the values of variables. */
  readonly args: readonly string[];
  readonly code: number;
}

/** Something that was done to a machine from outside: `power off worker-1`. */
export interface FaultRecord {
  readonly type: 'fault';
  readonly what: string;
}

/** A Pod's sandbox: its pause process, and the address that it holds. */
export interface SandboxRecord {
  readonly type: 'sandbox';
  readonly machine: string;
  /** `default/web`. */
  readonly pod: string;
  readonly uid: string;
  readonly attempt: number;
  readonly state: string;
  readonly ip: string;
  readonly pid: number;
}

export interface ContainerRecord {
  readonly type: 'container';
  readonly machine: string;
  readonly pod: string;
  readonly uid: string;
  readonly name: string;
  readonly attempt: number;
  readonly state: string;
  readonly image: string;
  readonly pid: number;
  readonly exitCode?: number;
  readonly reason?: string;
  readonly dueAt?: number;
}

export interface PullRecord {
  readonly type: 'pull';
  readonly machine: string;
  readonly image: string;
  readonly state: string;
  readonly startedAt: number;
  readonly dueAt: number;
  /** 0 when the machine has it already, and only asks whether it is still the same. */
  readonly sizeBytes: number;
}

/** A kubelet waits before it starts a container again. */
export interface BackOffRecord {
  readonly type: 'back-off';
  readonly machine: string;
  readonly pod: string;
  readonly uid: string;
  readonly name: string;
  readonly delayMs: number;
  readonly dueAt: number;
}

/** A program that runs for good: `kubelet`, `etcd`. */
export interface DaemonRecord {
  readonly type: 'daemon';
  readonly machine: string;
  readonly name: string;
  readonly pid: number;
  readonly isRunning: boolean;
}

/** A member of an etcd cluster, as the others know it. */
export interface RaftPeer {
  /** In hex, as `etcdctl member list` prints it. */
  readonly id: string;
  /** Empty until it has started for the first time. */
  readonly name: string;
  /** The host of its peer URL. */
  readonly ip: string;
}

/**
 * What a member of etcd believes, whenever that changes. A member that has been alone since it
 * started writes none. It holds until the next one, or until its `daemon` has ended.
 */
export interface RaftRecord {
  readonly type: 'raft';
  readonly machine: string;
  /** The cluster's id. A restore from a snapshot may begin anew under the same one. */
  readonly cluster: string;
  /** Its own id. */
  readonly member: string;
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner';
  readonly term: number;
  /** The id of whom it follows, or its own; empty while it knows of no leader. */
  readonly leader: string;
  /** The id of whom it has voted for in this term; may be empty. */
  readonly vote: string;
  /** The end of its log, and the term of that entry. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Up to here it knows that a quorum has the log; and the term of that entry. */
  readonly commitIndex: number;
  readonly commitTerm: number;
  /** Its database's, with all that is committed. */
  readonly revision: number;
  /** More than half of them are a quorum. */
  readonly voters: readonly RaftPeer[];
  readonly learners: readonly RaftPeer[];
}

export type HistoryRecord =
  | WriteRecord
  | PowerRecord
  | CableRecord
  | InputRecord
  | PromptRecord
  | FaultRecord
  | SandboxRecord
  | ContainerRecord
  | PullRecord
  | BackOffRecord
  | DaemonRecord
  | RaftRecord
  | SetupRecord;

const types: ReadonlySet<string> = new Set<HistoryRecord['type']>([
  'write',
  'power',
  'cable',
  'input',
  'prompt',
  'fault',
  'sandbox',
  'container',
  'pull',
  'back-off',
  'daemon',
  'raft',
  'inventory',
  'download',
  'unit',
  'kubeadm',
]);

/** An entry's record with its type; undefined when it is none of these. */
export const recordOf = ({ record }: TraceEntry): HistoryRecord | undefined =>
  types.has(record.type) ? (record as unknown as HistoryRecord) : undefined;
