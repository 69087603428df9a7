/**
 * Slows down a program that writes to the Kubernetes API without end. Every object and every revision is real
 * memory of the browser.
 *
 * Simplified (Node.js; note nodeWriteRate): After a first burst, a process sends at most 5 writes or 50 kB a second to
 * the Kubernetes API.
 */
import { type Process, sleep } from '../../../../host/index.ts';
import { showNote } from '../../../../host/notes/not-simulated.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import type { OutgoingRequest } from './protocol.ts';

const writeMs = 200;
const charactersPerMs = 50;
const burstMs = 60_000;
/** Only the path identifies the API behind `kubectl proxy`. */
const apiPath = /^\/(apis\/[^/]+\/v\d|api\/v1\/(namespaces|nodes|persistentvolumes))/;

export class WriteThrottle {
  private readonly process: Process;
  /** The time by which the writes so far would have been sent without a burst. */
  private doneAt = 0;
  private hasShownNote = false;

  constructor(process: Process) {
    this.process = process;
  }

  /** Waits until the request may be sent. */
  *wait({ method, path, body }: OutgoingRequest): Coroutine {
    if (!['POST', 'PUT', 'PATCH'].includes(method) || !apiPath.test(path)) return;
    const { now } = this.process.site;
    const waitMs = this.doneAt - now - burstMs;
    this.doneAt = Math.max(this.doneAt, now) + Math.max(writeMs, body.length / charactersPerMs);
    if (waitMs <= 0) return;
    if (!this.hasShownNote)
      showNote(this.process, 'nodeWriteRate', { workload: this.process.workloadName });
    this.hasShownNote = true;
    yield* sleep(waitMs);
  }
}
