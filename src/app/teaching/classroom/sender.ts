/**
 * Decides which of a learner's files to send. It compares the browser's stores with the server's
 * inventory, so nothing has to be remembered across reloads, tabs or lost responses.
 */
import { type Inventory, maxBytesOf, type WorkKind } from '../../../lib/classroom.ts';
import type { Reply, RequestProblem } from './request.ts';

export interface WorkFile {
  readonly kind: WorkKind;
  readonly key: string;
  /** A session's solved steps. For an exam, 1 if it has its score, and else 0. */
  readonly progress: number;
  /** Returns undefined if the file cannot be made now. A later comparison finds it again. */
  readonly text: () => string | Promise<string | undefined>;
}

export interface SenderHost {
  /** Sends a request with the learner's token. */
  readonly request: (method: 'GET' | 'PUT', path: string, body?: string) => Promise<Reply<unknown>>;
  /** Returns the learner's own best results and handed-in exams. */
  readonly storedFiles: () => Promise<readonly WorkFile[]>;
  /** Called when a file has arrived, or has turned out to be too large. */
  readonly onSettled: (file: WorkFile, isTooLarge: boolean) => void;
}

const pathOf = ({ kind, key }: WorkFile): string => `me/${kind}/${key}`;

/** Whether the server lacks a stored file, or has one with less progress. */
function isMissing({ kind, key, progress }: WorkFile, { lessons, exams }: Inventory): boolean {
  if (!Object.hasOwn(kind === 'exams' ? exams : lessons, key)) return true;
  return progress > Number(kind === 'exams' ? exams[key]?.percent !== undefined : lessons[key]);
}

export class Sender {
  readonly #host: SenderHost;
  /** The files that wait, by path. */
  readonly #queue = new Map<string, WorkFile>();
  #needsComparison = true;
  #sending: Promise<RequestProblem | undefined> | undefined;

  constructor(host: SenderHost) {
    this.#host = host;
  }

  /** Whether nothing is left to send. */
  get isDone(): boolean {
    return !this.#needsComparison && this.#sending === undefined && this.#queue.size === 0;
  }

  /** Queues a file. If it replaces a session with more progress, that is sent as a best result. */
  offer(file: WorkFile): void {
    const waiting = this.#queue.get(pathOf(file));
    if (waiting !== undefined && waiting.progress > file.progress) {
      if (file.kind !== 'sessions') return;
      this.offer({ ...waiting, kind: 'best' });
    }
    this.#queue.set(pathOf(file), file);
  }

  /** Makes the next `send` look for stored files that the server lacks. */
  requestComparison(): void {
    this.#needsComparison = true;
  }

  /** Sends what waits. Returns the problem that stopped it; the rest is left for the next call. */
  send(): Promise<RequestProblem | undefined> {
    return (this.#sending ??= this.#sendAll().finally(() => (this.#sending = undefined)));
  }

  async #sendAll(): Promise<RequestProblem | undefined> {
    // Live sessions go first: the teacher may be looking at one.
    const problem =
      (await this.#upload('sessions')) ??
      (await this.#compare()) ??
      (await this.#upload('exams')) ??
      (await this.#upload('best'));
    // Another tab may store work, and close, before the connection is back.
    if (problem !== undefined && problem !== 'too-fast') this.requestComparison();
    return problem;
  }

  async #compare(): Promise<RequestProblem | undefined> {
    if (!this.#needsComparison) return undefined;
    const reply = await this.#host.request('GET', 'me');
    if ('problem' in reply) return reply.problem;
    this.#needsComparison = false;
    const inventory = reply.value as Inventory;
    for (const file of await this.#host.storedFiles())
      if (isMissing(file, inventory)) this.offer(file);
    return undefined;
  }

  async #put(file: WorkFile): Promise<RequestProblem | undefined> {
    const body = await file.text();
    if (body === undefined) return 'invalid';
    if (new Blob([body]).size > maxBytesOf(file.kind)) return 'too-large';
    const reply = await this.#host.request('PUT', pathOf(file), body);
    return 'problem' in reply ? reply.problem : undefined;
  }

  async #upload(kind: WorkKind): Promise<RequestProblem | undefined> {
    for (const [path, file] of this.#queue) {
      if (file.kind !== kind) continue;
      const problem = await this.#put(file);
      // A file that the server will never accept must not hold up the others.
      if (problem !== undefined && problem !== 'too-large' && problem !== 'invalid') return problem;
      if (this.#queue.get(path) === file) this.#queue.delete(path);
      if (problem !== 'invalid') this.#host.onSettled(file, problem === 'too-large');
    }
    return undefined;
  }
}
