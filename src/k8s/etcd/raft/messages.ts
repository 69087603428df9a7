/** The messages between the members of a Raft group. Upstream: etcd-io/raft, raftpb/raft.proto. */

/** Data proposed for the log. Raft never inspects `data`. */
export interface Proposal {
  readonly data: unknown;
  /** Whether it changes the membership. Only one such change can be pending at a time. */
  readonly isConfChange?: boolean;
}

/** A position in a log. Two logs that share a position are identical up to it. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

export type Entry = Proposal & Position;

/** The members of the group. Learners receive the log but do not count towards the quorum. */
export interface Configuration {
  readonly voters: readonly string[];
  readonly learners: readonly string[];
}

/** The state at a log position, sent to a member that needs compacted entries. */
export interface Snapshot extends Position {
  readonly configuration: Configuration;
  readonly data: unknown;
}

export type MessageBody =
  | {
      readonly type: 'MsgPreVote' | 'MsgVote';
      readonly last: Position;
      /** Whether the leader requested this election, to transfer leadership. */
      readonly isTransfer: boolean;
    }
  | { readonly type: 'MsgPreVoteResp' | 'MsgVoteResp'; readonly isRejected: boolean }
  | {
      readonly type: 'MsgApp';
      readonly after: Position;
      readonly entries: readonly Entry[];
      readonly commit: number;
    }
  /** `index` is the last matching index or, in a rejection, the last index that may match. */
  | { readonly type: 'MsgAppResp'; readonly index: number; readonly isRejected: boolean }
  | { readonly type: 'MsgSnap'; readonly snapshot: Snapshot }
  /** The response echoes `round`, which confirms the reads requested before this heartbeat. */
  | { readonly type: 'MsgHeartbeat'; readonly commit: number; readonly round: number }
  | { readonly type: 'MsgHeartbeatResp'; readonly round: number }
  | { readonly type: 'MsgProp'; readonly proposal: Proposal }
  | { readonly type: 'MsgReadIndex'; readonly read: string }
  | { readonly type: 'MsgReadIndexResp'; readonly read: string; readonly index: number }
  | { readonly type: 'MsgTimeoutNow' };

export interface Message {
  readonly from: string;
  readonly to: string;
  readonly term: number;
  readonly body: MessageBody;
}

/** The body of one type of message. */
export type BodyOf<Type extends MessageBody['type']> = MessageBody & { readonly type: Type };
