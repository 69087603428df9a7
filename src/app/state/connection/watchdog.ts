/**
 * Notices when the simulation's worker stops answering, and replaces it with one that has the
 * session up to just before the input that it got stuck on.
 */
import type { Director, Input, OpenRequest, SessionFile } from '../../../worker/protocol.ts';

/** A running worker. */
export interface WorkerHandle {
  call(method: keyof Director, args: readonly unknown[]): Promise<unknown>;
  terminate(): void;
}

/**
 * @param onInput receives the simulated time of each input that the worker is about to run.
 * @param onDownload is called before and after a download that blocks the worker.
 */
export type StartWorker = (
  onInput: (at: number) => void,
  onDownload: (isDownloading: boolean) => void,
) => WorkerHandle;

/** Checks are counted, not timed, so that a computer that wakes from sleep raises no alarm. */
const CHECK_MS = 500;
const MISSED_CHECKS_MAX = 4;

/** The calls whose effect a new worker needs too. */
const SETTINGS = ['subscribe', 'setPace', 'setBreakpoints'];
/** The calls that are not repeated on a new worker, since they could cause the same freeze. */
const UNREPEATED =
  /^(open|act|move|scrub|seek|step|undo|restartStep|restoreStep|switchBranch|\w+WhatIf|\w+Experiment|compareBranches|complete|inspect|preview)$/;

export class Watchdog {
  isStalled = false;
  /** Whether the worker waits for a file of the simulated Node.js. */
  isDownloading = false;
  /** Called when the worker stops answering, and when it answers again by itself. */
  onChange: () => void = () => undefined;
  readonly #start: StartWorker;
  #worker: WorkerHandle;
  readonly #settings = new Map<keyof Director, readonly unknown[]>();
  /** Each settles a call that the worker has not answered, after a restart. */
  readonly #pending = new Set<(isCancelled: boolean) => void>();
  /** The checks since the last ping, while it has no answer. */
  #missed: number | undefined;
  /** The open session, the one that is being opened, and the open one before its last input. */
  #opened: OpenRequest = {};
  #opening: OpenRequest | undefined;
  #beforeInput: SessionFile | undefined;
  /** The session that was open when another one was requested. */
  #left: OpenRequest | undefined;
  /** The requests since `#opened` that were not refused. The worker may have the session of any. */
  readonly #unrefused = new Set<OpenRequest>();
  #lastInputAt = 0;
  #replacing: Promise<unknown> | undefined;

  constructor(start: StartWorker) {
    this.#start = start;
    this.#worker = this.#startWorker();
  }

  /** Starts the checks. Call it once the worker's script has loaded. */
  watch(): void {
    setInterval(() => this.#check(), CHECK_MS);
  }

  get isOpening(): boolean {
    return this.#opening !== undefined;
  }

  /** Whether `cancelOpening` applies. The replay after a restart has nothing to return to. */
  get canCancel(): boolean {
    return this.isOpening && this.#replacing === undefined;
  }

  /** The session without the input that the worker got stuck on, and without later ones. */
  get fallback(): OpenRequest {
    const request = this.#opening ?? this.#opened;
    const { session } = request;
    if (!this.isOpening && this.#beforeInput) return { ...request, session: this.#beforeInput };
    if (session === undefined) return request;
    const at = this.isOpening ? this.#lastInputAt : session.inputs.at(-1)?.at;
    return at ? { ...request, session: sessionBefore(session, at) } : request;
  }

  /** Forwards a call to the worker. */
  call(method: keyof Director, args: readonly unknown[]): Promise<unknown> {
    // A new worker has no session yet: it would drop an input, and export an empty one.
    if (this.#replacing && method !== 'replayProgress')
      return this.#replacing.then(() => this.call(method, args));
    if (SETTINGS.includes(method)) this.#settings.set(method, args);
    if (method === 'open') return this.#open(args[0] as OpenRequest);
    // Calls are answered in order, so this is the session from just before the input.
    const isUndoable = method === 'act' && !/^(interrupt|resize)$/.test((args[0] as Input).type);
    const before = isUndoable ? this.#worker.call('export', [true]) : undefined;
    const answer = this.#worker.call(method, args).then(async (result) => {
      if (before) this.#beforeInput = (await before) as SessionFile;
      return result;
    });
    return this.#untilRestart(answer, () =>
      UNREPEATED.test(method) ? undefined : this.call(method, args),
    );
  }

  /** Replaces the worker, and opens `fallback`. */
  restart(): Promise<unknown> {
    return this.#replaceWorker(this.fallback, false);
  }

  /** Gives up the session that is being opened, and returns to the one before. Its `open` is refused. */
  cancelOpening(): void {
    void this.#replaceWorker(this.#left, true);
  }

  async #open(request: OpenRequest): Promise<unknown> {
    const [worker, left] = [this.#worker, this.#opened];
    if (this.#unrefused.size === 0 && (left.session ?? left.world) !== undefined) {
      const keep = (session: unknown) =>
        (this.#left = { ...left, session: session as SessionFile });
      void worker.call('export', [true]).then(keep);
    }
    this.#opening = request;
    this.#unrefused.add(request);
    this.#lastInputAt = 0;
    const answer = worker.call('open', [request]).then((refusal) => {
      if (refusal !== undefined) this.#unrefused.delete(request);
      if (this.#opening !== request) return refusal;
      this.#opening = undefined;
      if (refusal !== undefined) return refusal;
      [this.#opened, this.#beforeInput] = [request, undefined];
      this.#unrefused.clear();
      return undefined;
    });
    return this.#untilRestart(answer, (isCancelled) =>
      isCancelled ? { error: 'cancelled', detail: '' } : undefined,
    );
  }

  #untilRestart(
    answer: Promise<unknown>,
    instead: (isCancelled: boolean) => unknown,
  ): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const settle = (isCancelled: boolean) => resolve(instead(isCancelled));
      this.#pending.add(settle);
      void answer.then(resolve, reject).finally(() => this.#pending.delete(settle));
    });
  }

  async #replaceWorker(request: OpenRequest | undefined, isCancelled: boolean): Promise<void> {
    const pending = [...this.#pending];
    this.#pending.clear();
    this.#worker.terminate();
    this.#worker = this.#startWorker();
    this.isStalled = this.isDownloading = false;
    this.#opening = undefined;
    this.#opened = {};
    this.#unrefused.clear();
    // No check runs until the new worker has loaded.
    this.#missed = -Infinity;
    const calls = [...this.#settings].map(([method, args]) => this.#worker.call(method, args));
    void Promise.all(calls).then(() => (this.#missed = undefined));
    const replacing = (this.#replacing = request && this.#open(request));
    await replacing;
    if (this.#replacing === replacing) this.#replacing = undefined;
    for (const settle of pending) settle(isCancelled);
  }

  #startWorker(): WorkerHandle {
    // Checkpoints replay earlier inputs, so only the latest time counts.
    return this.#start(
      (at) => (this.#lastInputAt = Math.max(this.#lastInputAt, at)),
      (isDownloading) => this.#setDownloading(isDownloading),
    );
  }

  #setDownloading(isDownloading: boolean): void {
    this.isDownloading = isDownloading;
    if (this.#missed !== undefined) this.#missed = Math.min(0, this.#missed);
    this.#setStalled(false);
  }

  #check(): void {
    if (this.#missed !== undefined) {
      this.#missed += 1;
      return this.#setStalled(this.#missed >= MISSED_CHECKS_MAX);
    }
    this.#missed = 0;
    const answered = (): void => {
      this.#missed = undefined;
      this.#setStalled(false);
    };
    this.#worker.call('stats', []).then(answered, answered);
  }

  #setStalled(isStalled: boolean): void {
    if (this.isStalled === isStalled) return;
    this.isStalled = isStalled;
    this.onChange();
  }
}

/** Returns a session that ends just before a time. */
function sessionBefore(session: SessionFile, end: number): SessionFile {
  // The saved time and state belong to the old end. The saved state's choices still apply.
  const { at: _at, record: savedState, lesson, ...rest } = session;
  const book = savedState ? { ...session.book, ...savedState.book } : session.book;
  const isEarlier = ({ at }: { readonly at: number }) => at < end;
  return {
    ...rest,
    inputs: session.inputs.filter(isEarlier),
    until: Math.max(0, end - 1),
    ...(book && { book }),
    ...(lesson && { lesson: { ...lesson, moves: lesson.moves.filter(isEarlier) } }),
  };
}
