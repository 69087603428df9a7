/**
 * The types of trace records for their readers: API writes, machine events and external inputs.
 * Writers may add further fields.
 */
import type { ApiObject } from '../api/object.ts';
import type { Reason } from '../k8s/client/reason.ts';
import type { TraceEntry } from '../kernel/index.ts';
import type { SetupRecord } from './setup-records.ts';

/** Names the typed command that caused a record. It is nested, so that it is not hashed. */
export interface ByCommand {
  readonly by?: { readonly command: number } | undefined;
}

/** A change of an object, as the API server stored it. */
export interface WriteRecord extends InCluster, ByCommand {
  readonly type: 'write';
  readonly key: string;
  /** `create`, `update` or `delete`. After `delete` the object no longer exists. */
  readonly verb: string;
  /** The user's name: `system:kube-scheduler`, `kubernetes-admin`. */
  readonly user: string;
  /** The reason that the client gave, if any. */
  readonly because: Reason | undefined;
  /** The id of the request. */
  readonly request: unknown;
  /** The new version; for a completed deletion, the last one. */
  readonly object: ApiObject;
}

export interface PowerRecord {
  readonly type: 'power';
  readonly machine: string;
  readonly isOn: boolean;
  /** During boot: when the operating system will be up. */
  readonly dueAt?: number;
  /** Whether the machine's disk was discarded. */
  readonly isErased?: true;
}

/** A machine was created or deleted. The machines that a world starts with have no such record. */
export interface InstanceRecord {
  readonly type: 'instance';
  readonly machine: string;
  readonly exists: boolean;
}

/** Hollow nodes were powered off or on. */
export interface HollowPowerRecord {
  readonly type: 'hollow-power';
  /** The node or the zone that was switched. */
  readonly target: string;
  readonly nodes: readonly string[];
  readonly isOn: boolean;
}

/** The state of a provider's disk, traced whenever it changes. */
export interface DiskRecord {
  readonly type: 'disk';
  /** The PersistentVolume's `volumeHandle`. */
  readonly id: string;
  readonly zone: string;
  readonly bytes: number;
  /** The machine that it is attached to, or is being attached to or detached from. */
  readonly machine?: string;
  readonly state: 'detached' | 'attaching' | 'attached' | 'detaching' | 'deleted';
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
  /** Nested, so that it is not hashed. */
  readonly on: { readonly terminal: string };
}

/** A terminal's shell shows its prompt, or has received a command. */
export interface PromptRecord {
  readonly type: 'prompt';
  readonly terminal: string;
  readonly isAtPrompt: boolean;
  /** Set in a terminal's last record, which ends its command as a prompt does. */
  readonly isClosed?: true;
  readonly last: {
    /** The exit status of the previous command. */
    readonly status: number;
    /** The programs that have ended since the previous prompt, including those in scripts. */
    readonly programs: readonly EndedProgram[];
    /** The folder of the shell that prompts, unless it is the home folder. */
    readonly directory?: string;
    /** Set if that shell is another user's, or a container's. */
    readonly isOtherShell?: true;
  };
}

export interface EndedProgram {
  /** The arguments after shell expansion. */
  readonly args: readonly string[];
  readonly code: number;
}

/** A fault that was injected into a machine: `power off worker-1`. */
export interface FaultRecord extends ByCommand {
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
  readonly id: string;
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
  readonly isStandIn?: boolean;
  readonly pid: number;
  readonly exitCode?: number;
  readonly reason?: string;
  readonly dueAt?: number;
  /** Set if SIGKILL ended it: the runtime's after the grace period, or another. Nested, so that it is not hashed. */
  readonly killed?: { readonly by: 'runtime' | 'other' };
}

export interface PullRecord {
  readonly type: 'pull';
  readonly machine: string;
  readonly image: string;
  readonly state: string;
  readonly startedAt: number;
  readonly dueAt: number;
  /** 0 if the machine already has the image, and only checks that it is up to date. */
  readonly sizeBytes: number;
}

/** A kubelet waits before it restarts a container. */
export interface BackOffRecord {
  readonly type: 'back-off';
  readonly machine: string;
  readonly pod: string;
  readonly uid: string;
  readonly name: string;
  readonly delayMs: number;
  readonly dueAt: number;
}

/** A daemon such as `kubelet` or `etcd` has started or stopped. */
export interface DaemonRecord {
  readonly type: 'daemon';
  readonly machine: string;
  readonly name: string;
  readonly pid: number;
  readonly isRunning: boolean;
}

/** The settings of a running program that have no effect here. Replaces the last record with its key. */
export interface NotSimulatedRecord {
  readonly type: 'not-simulated';
  readonly machine: string;
  readonly key: string;
  readonly program: string;
  /** The object that has the settings, such as `Ingress default/web`; may be empty. */
  readonly subject: string;
  /** One setting on each line. Empty once they are removed, or the program has exited. */
  readonly settings: string;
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
 * An etcd member's Raft status, traced whenever it changes. A member that has always been alone
 * traces none. It is valid until the next one, or until the member's `daemon` stops.
 */
export interface RaftRecord {
  readonly type: 'raft';
  readonly machine: string;
  /** The cluster's id. A restore from a snapshot may start a new log under the same id. */
  readonly cluster: string;
  /** The member's id. */
  readonly member: string;
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner';
  readonly term: number;
  /** The leader's id, which may be its own; empty if it knows no leader. */
  readonly leader: string;
  /** The id of the member that it voted for in this term; may be empty. */
  readonly vote: string;
  /** The index and term of its last log entry. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The index and term of the last entry that it knows to be committed. */
  readonly commitIndex: number;
  readonly commitTerm: number;
  /** The revision of its database, with all committed entries applied. */
  readonly revision: number;
  /** The voting members. More than half of them are a quorum. */
  readonly voters: readonly RaftPeer[];
  readonly learners: readonly RaftPeer[];
}

/** Added to the records of a cluster's machines in a world with several clusters. It is not hashed. */
interface InCluster {
  readonly clusterName?: string;
}

export type HistoryRecord = InCluster & TracedRecord;

type TracedRecord =
  | WriteRecord
  | PowerRecord
  | InstanceRecord
  | HollowPowerRecord
  | DiskRecord
  | CableRecord
  | InputRecord
  | PromptRecord
  | FaultRecord
  | SandboxRecord
  | ContainerRecord
  | PullRecord
  | BackOffRecord
  | DaemonRecord
  | NotSimulatedRecord
  | RaftRecord
  | SetupRecord;

const types: ReadonlySet<string> = new Set<HistoryRecord['type']>([
  'write',
  'power',
  'instance',
  'hollow-power',
  'disk',
  'cable',
  'input',
  'prompt',
  'fault',
  'sandbox',
  'container',
  'pull',
  'back-off',
  'daemon',
  'not-simulated',
  'raft',
  'inventory',
  'download',
  'unit',
  'kubeadm',
]);

/** Returns an entry's record with its type, or undefined if it is none of these. */
export const recordOf = ({ record }: TraceEntry): HistoryRecord | undefined =>
  types.has(record.type) ? (record as unknown as HistoryRecord) : undefined;
