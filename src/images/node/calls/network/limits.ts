/**
 * Bounds the memory and the real time that a program's networking takes.
 *
 * Simplified (Node.js; note nodeBodyLimit): A process has at most 1,024 incoming connections, and as many
 * requests and DNS queries. It holds at most 16 MiB of HTTP bodies for its clients, and as much for its own requests.
 */
import type { Process } from '../../../../host/index.ts';
import { showNote } from '../../../../host/notes/not-simulated.ts';

export const maxSockets = 1_024;
export const maxHeaderLength = 16_384;
export const stepsPerConnection = 150_000;
export const stepsPerMessage = 10_000;
const maxBodyLength = 16 * 2 ** 20;

/** Counts the bodies that wait outside the program's own memory. */
export class BodyBudget {
  private readonly process: Process;
  private used = 0;

  constructor(process: Process) {
    this.process = process;
  }

  /** Returns false, and shows a note, if there is no room. */
  take(holder: { heldLength: number }, length: number): boolean {
    if (this.used + length > maxBodyLength) {
      showNote(this.process, 'nodeBodyLimit');
      return false;
    }
    this.used += length;
    holder.heldLength += length;
    return true;
  }

  release(holder: { heldLength: number }): void {
    this.used -= holder.heldLength;
    holder.heldLength = 0;
  }
}
