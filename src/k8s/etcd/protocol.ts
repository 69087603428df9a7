/**
 * The messages between etcd and its clients. The real ones use gRPC (etcdserverpb/rpc.proto: KV,
 * Watch, Lease, Maintenance). Here the same requests and responses are plain data, multiplexed on
 * one connection. Values are objects passed by reference: etcd never inspects them.
 */

/** A key with its value at one revision (mvccpb.KeyValue). */
export interface KeyValue {
  readonly key: string;
  readonly value: unknown;
  /** The revision at which the key was last created. */
  readonly createRevision: number;
  /** The revision of its last change. */
  readonly modRevision: number;
  /** The number of changes since the key was created, starting at 1. */
  readonly version: number;
  /** The lease that the key is attached to, or 0. */
  readonly lease: number;
}

/** A change of one key. `previous` is the earlier value, unless that was compacted. */
export interface StoreEvent {
  readonly type: 'PUT' | 'DELETE';
  /** For a DELETE: the key and the revision of the deletion, with no value. */
  readonly kv: KeyValue;
  readonly previous: KeyValue | undefined;
}

/**
 * A condition as in `etcdctl txn`, on one key or on all keys in [key, end). All fields of a missing
 * key count as 0.
 */
export type Compare = {
  readonly key: string;
  readonly target: 'modRevision' | 'createRevision' | 'version';
} & ({ readonly equals: number } | { readonly end: string; readonly atMost: number });

/** Selects the keys in [key, end), or only `key` if there is no end. */
export interface RangeQuery {
  readonly key: string;
  readonly end?: string;
  /** 0 or absent: no limit. */
  readonly limit?: number;
  /** 0 or absent: the current revision. */
  readonly revision?: number;
  readonly isCountOnly?: boolean;
}

export interface RangeResult {
  readonly kvs: readonly KeyValue[];
  /** The number of keys in the range, regardless of the limit. */
  readonly count: number;
  readonly hasMore: boolean;
}

export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: unknown; readonly lease?: number }
  | { readonly op: 'delete'; readonly key: string; readonly end?: string }
  | ({ readonly op: 'range' } & RangeQuery);

export type OperationResult =
  | { readonly op: 'put'; readonly kv: KeyValue; readonly previous: KeyValue | undefined }
  | { readonly op: 'delete'; readonly deleted: readonly KeyValue[] }
  | ({ readonly op: 'range' } & RangeResult);

export interface Txn {
  readonly compare: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
  /** Data to trace if the transaction succeeds, even if the client never gets the response. */
  readonly note?: unknown;
}

export interface TxnResult {
  readonly succeeded: boolean;
  readonly results: readonly OperationResult[];
}

/** A cluster member. Its name and client URLs are empty until it has started. */
export interface Member {
  /** In hex. */
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** A request to change the member list. */
export type MemberChange =
  | {
      readonly type: 'member-add';
      readonly peerUrls: readonly string[];
      readonly isLearner: boolean;
    }
  | {
      readonly type: 'member-update';
      readonly member: string;
      readonly peerUrls: readonly string[];
    }
  | { readonly type: 'member-promote' | 'member-remove'; readonly member: string };

/** Each request has an ID that is unique on its connection. The response carries the same ID. */
export type EtcdRequest =
  | {
      readonly type: 'range';
      readonly id: number;
      readonly query: RangeQuery;
      /** Whether the member may answer from its local data, which may be stale. */
      readonly isSerializable?: boolean;
      /** The client's timeout, if it is shorter than the server's. */
      readonly timeoutMs?: number;
    }
  | (MemberChange & { readonly id: number })
  | { readonly type: 'member-list'; readonly id: number }
  | { readonly type: 'move-leader'; readonly id: number; readonly member: string }
  | { readonly type: 'txn'; readonly id: number; readonly txn: Txn }
  | { readonly type: 'compact'; readonly id: number; readonly revision: number }
  | { readonly type: 'lease-grant'; readonly id: number; readonly ttlSeconds: number }
  | { readonly type: 'lease-keepalive'; readonly id: number; readonly lease: number }
  | { readonly type: 'lease-revoke'; readonly id: number; readonly lease: number }
  | { readonly type: 'status'; readonly id: number }
  | { readonly type: 'snapshot'; readonly id: number }
  | { readonly type: 'defragment'; readonly id: number }
  | { readonly type: 'alarm-list' | 'alarm-disarm'; readonly id: number }
  /** Watches [key, end) from `startRevision` (0: from now) until cancelled. */
  | {
      readonly type: 'watch';
      readonly id: number;
      readonly key: string;
      readonly end?: string;
      readonly startRevision: number;
    }
  | { readonly type: 'watch-cancel'; readonly id: number };

/** A request without its ID. */
export type EtcdRequestBody = EtcdRequest extends infer R
  ? R extends { readonly id: number }
    ? Omit<R, 'id'>
    : never
  : never;

export interface MemberStatus {
  readonly clusterId: string;
  readonly memberId: string;
  readonly version: string;
  readonly dbSizeBytes: number;
  readonly dbSizeInUseBytes: number;
  readonly quotaBytes: number;
  readonly alarms: readonly string[];
  /** The leader's member id; undefined while there is none. */
  readonly leader: string | undefined;
  readonly raftTerm: number;
  readonly raftIndex: number;
  readonly raftAppliedIndex: number;
  readonly revision: number;
  readonly isLearner: boolean;
}

export type EtcdAnswer =
  | { readonly type: 'range'; readonly result: RangeResult }
  | { readonly type: 'txn'; readonly result: TxnResult }
  | { readonly type: 'compact' | 'move-leader' | 'defragment' }
  /** The ids of members that have run out of space. */
  | { readonly type: 'alarms'; readonly alarms: readonly string[] }
  | { readonly type: 'members'; readonly clusterId: string; readonly members: readonly Member[] }
  | { readonly type: 'lease'; readonly lease: number; readonly ttlSeconds: number }
  | { readonly type: 'status'; readonly status: MemberStatus }
  /** The text of a snapshot file (server/etcdserver/api/v3rpc/maintenance.go). */
  | { readonly type: 'snapshot'; readonly text: string }
  /** The watch was created. */
  | { readonly type: 'watch' }
  /** `compactRevision` is set if the requested revision was compacted. */
  | { readonly type: 'error'; readonly message: string; readonly compactRevision?: number };

export type EtcdMessage =
  /** The TLS handshake failed, and the connection is closed. */
  | { readonly type: 'rejected'; readonly problem: string }
  /** `revision` is the store's at the time of the answer. */
  | {
      readonly type: 'answer';
      readonly id: number;
      readonly revision: number;
      readonly answer: EtcdAnswer;
      /** Whether the member has had peers at any time since it started. */
      readonly hasPeers: boolean;
    }
  | {
      readonly type: 'events';
      readonly id: number;
      readonly revision: number;
      readonly events: readonly StoreEvent[];
    };

/** etcd's error messages (api/v3rpc/rpctypes/error.go). */
export const etcdErrors = {
  compacted: 'etcdserver: mvcc: required revision has been compacted',
  future: 'etcdserver: mvcc: required revision is a future revision',
  noSpace: 'etcdserver: mvcc: database space exceeded',
  noLeader: 'etcdserver: no leader',
  timeout: 'etcdserver: request timed out',
  leaderChanged: 'etcdserver: leader changed',
  leaseNotFound: 'etcdserver: requested lease not found',
} as const;

/** Returns the range end that selects all keys starting with `prefix`. */
export function prefixEnd(prefix: string): string {
  const last = prefix.length - 1;
  return prefix.slice(0, last) + String.fromCharCode(prefix.charCodeAt(last) + 1);
}
