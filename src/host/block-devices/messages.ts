/**
 * The messages between a provider's disk service and the machines. They travel between hypervisors,
 * not over the simulated network, so they are never lost and stay in order.
 */

/** The time that a message takes, in ms. */
export const diskLatencyMs = 1;

/** A command of the disk service. The machine sends one `done` for each. */
export type DiskCommand =
  | { readonly verb: 'attach'; readonly id: string; readonly zone: string; readonly bytes: number }
  | { readonly verb: 'detach'; readonly id: string }
  | { readonly verb: 'resize'; readonly id: string; readonly bytes: number };

/** The event that brings a command to a machine, with the service's site and address. */
export interface DiskEvent {
  readonly type: 'disk';
  readonly from: number;
  readonly replyTo: number;
  readonly command: DiskCommand;
}

export interface DiskReply {
  readonly type: 'done';
  readonly id: string;
  readonly error?: string | undefined;
}
