/**
 * The messages between NFS clients and servers.
 *
 * Simplified (Volumes): An NFS client has a copy of the mounted directory, and the server sends it each
 * change at once. Locks apply only within one machine, and there is no Kerberos or UDP.
 */
import type { TreeChange, TreeSnapshot } from '../remote-files/changes.ts';
import type { ChangeBatch } from '../remote-files/shared-tree.ts';
import type { Access } from './exports.ts';

export const nfsPort = 2_049;
export const rpcbindPort = 111;
/** The port that Rocky Linux gives to rpc.mountd. On Ubuntu, the real one is random. */
export const mountdPort = 20_048;

export interface MountRequest {
  readonly type: 'nfs-mount';
  /** Identifies the mount when it connects again. */
  readonly id: string;
  readonly path: string;
  readonly version: 3 | 4;
  readonly isFromReservedPort: boolean;
}

export type ClientMessage =
  | MountRequest
  | { readonly type: 'nfs-write'; readonly batch: ChangeBatch }
  | { readonly type: 'nfs-ping' | 'nfs-unmount' };

/** NFSv4 hides a directory that is `above` or `beside` the exports. NFSv3 denies access to it. */
export type Refusal = 'ENOENT' | 'EACCES' | 'ENOTDIR' | 'above' | 'beside';

/** The size and the used bytes of the server's file system. */
export interface Space {
  readonly total: number;
  readonly used: number;
}

/** `applied` is the number of the client's last batch that the server has. */
export type ServerMessage =
  | {
      readonly type: 'nfs-mounted';
      readonly access: Access;
      readonly snapshot: TreeSnapshot;
      readonly applied: number;
      /** The used bytes are those outside the directory. */
      readonly space: Space;
    }
  | {
      readonly type: 'nfs-update';
      readonly changes: readonly TreeChange[];
      readonly applied: number;
    }
  | { readonly type: 'nfs-refused'; readonly reason: Refusal };

/** The questions to rpcbind and rpc.mountd. Each is answered with an `RpcAnswer`. */
export interface RpcQuestion {
  readonly type: 'rpc-question';
}

export type RpcAnswer =
  | { readonly type: 'rpc-programs'; readonly hasNfs: boolean }
  | {
      readonly type: 'rpc-exports';
      readonly exports: readonly { readonly path: string; readonly client: string }[];
    };

/** Returns the type of a message that has arrived, which may come from any program. */
export const messageTypeOf = (payload: unknown): unknown =>
  typeof payload === 'object' && payload !== null && 'type' in payload ? payload.type : undefined;
