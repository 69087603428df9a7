/** A test harness: a director with a manual clock. */
import { SessionDirector } from './director.ts';
import type { Port, ShardHandle } from './shards/lockstep-protocol.ts';
import type { CrashReport, UpdateListener, Playback, ViewUpdate } from './protocol.ts';
import { ShardHost } from './shards/shard-host.ts';
import { checkpointDelayMs } from './playback/time-budgets.ts';

export class DirectorHarness {
  /** Real ms. */
  real = 1_000;
  /** The real ms that the clock advances each time it is read. */
  costMs = 0;
  readonly updates: ViewUpdate[] = [];
  readonly crashes: CrashReport[] = [];
  playback!: Playback;
  readonly director: SessionDirector;
  private frame: () => void = () => undefined;

  constructor(shards = 0) {
    this.director = new SessionDirector({
      now: () => (this.real += this.costMs),
      every: (_ms, callback) => {
        this.frame = callback;
        return () => undefined;
      },
      yieldToEvents: () => Promise.resolve(),
      descriptions: () => ({}),
      cores: 2 + shards,
      ...(shards === 0 ? {} : { startShard: async () => inlineShard() }),
    });
    const listener: UpdateListener = (update, playback) => {
      this.updates.push(update);
      this.playback = playback;
    };
    void this.director.subscribe(listener, (crash) => this.crashes.push(crash));
  }

  get now(): number {
    return this.updates.at(-1)?.now ?? 0;
  }

  /** Skips the real time in which a new director builds no checkpoints. */
  enableCheckpoints(): void {
    this.real += checkpointDelayMs;
  }

  /** Advances real time, frame by frame. */
  async pass(ms: number): Promise<void> {
    for (let end = this.real + ms; this.real < end;) {
      this.real += 16;
      this.frame();
      await settled();
    }
  }

  /** Plays until a simulated time, or until playback stops. */
  async playTo(at: number): Promise<void> {
    await this.pass(16);
    while (this.now < at && this.playback.isPlaying) await this.pass(16);
  }

  /** Returns the whole state that a newly opened page would receive. */
  async snapshot(): Promise<ViewUpdate> {
    const { director, updates } = this;
    const from = updates.length;
    await director.subscribe(
      (update, playback) => {
        updates.push(update);
        this.playback = playback;
      },
      (crash) => this.crashes.push(crash),
    );
    await this.pass(16 * 8);
    return merged(updates.slice(from));
  }
}

/** Returns a shard in this thread. All its calls and messages are cloned, as for a real worker. */
export function inlineShard(): ShardHandle {
  const host = new ShardHost();
  return {
    failed: new Promise(() => undefined),
    replay: (past, until) => host.replay(structuredClone(past), until),
    queryMachine: async (machine, request) =>
      structuredClone(await host.queryMachine(machine, structuredClone(request))),
    close: () => host.close(),
    async narrow(machines) {
      const [near, far] = portPair();
      return { port: near, nextAt: await host.narrow(machines, far) };
    },
    stop: () => undefined,
  };
}

function portPair(): [Port, Port] {
  const near: Port = { onmessage: null, postMessage: (data) => pass(far, data) };
  const far: Port = { onmessage: null, postMessage: (data) => pass(near, data) };
  return [near, far];
}

function pass(to: Port, message: unknown): void {
  const data: unknown = structuredClone(message);
  queueMicrotask(() => to.onmessage?.({ data }));
}

/** Resolves after all pending microtasks have run. */
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function merged(updates: readonly ViewUpdate[]): ViewUpdate {
  const [first, ...more] = updates as [ViewUpdate, ...ViewUpdate[]];
  return {
    ...first,
    pods: [first, ...more].flatMap(({ pods }) => pods),
    owners: [first, ...more].flatMap(({ owners }) => owners),
    services: [first, ...more].flatMap(({ services }) => services),
  };
}
