/**
 * The messages between a provider's disk service and the machines. They travel between hypervisors,
 * not over the simulated network, so they are never lost and stay in order.
 */
import type { TreeChange, TreeSnapshot } from '../remote-files/changes.ts';

/** The time that a message takes, in ms. */
export const diskLatencyMs = 1;

/** The file system on a disk. `bytes` is the size that the disk had when it was made or last grown. */
export interface FileSystem {
  readonly type: string;
  readonly bytes: number;
}

export interface AttachCommand {
  readonly verb: 'attach';
  readonly id: string;
  readonly zone: string;
  readonly bytes: number;
  /** Undefined if the disk was never formatted. */
  readonly fileSystem: FileSystem | undefined;
  readonly content: TreeSnapshot;
}

/** A command of the disk service. The machine sends one `done` for each. */
export type DiskCommand =
  | AttachCommand
  | { readonly verb: 'detach'; readonly id: string }
  | { readonly verb: 'resize'; readonly id: string; readonly bytes: number };

/** The event that brings a command to a machine, with the service's site and address. */
export interface DiskEvent {
  readonly type: 'disk';
  readonly from: number;
  readonly replyTo: number;
  readonly command: DiskCommand;
}

/** A machine's message to the disk service. */
export type DiskReply = { readonly id: string } & (
  | { readonly type: 'done'; readonly refusal?: 'no machine' | 'other zone' | undefined }
  | { readonly type: 'write'; readonly change: TreeChange }
  | { readonly type: 'format'; readonly fileSystem: FileSystem }
  /** The machine was deleted, so it no longer has the disk. */
  | { readonly type: 'released' }
);
