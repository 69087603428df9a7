/**
 * Runs a world against the real clock at a given speed, and connects clients to it. Their messages
 * become inputs of its history, one grain after the current time.
 */
import { performance } from 'node:perf_hooks';
import type { Machine } from '../host/index.ts';
import type { Completion } from '../lib/terminal/tab-completion.ts';
import { completeInPod } from '../views/queries/complete.ts';
import type { ClientMessage, ServerMessage } from '../k8s/client/wire.ts';
import { type RecordedChoices, timeResolution, roundTime } from '../kernel/index.ts';
import type { Input, TimedInput } from '../world/index.ts';
import type { ApiConnection, ApiLink } from './bridge/api-link.ts';
import { revisionInputs } from '../session/revision-input.ts';

/** The simulation to pace: a `World`, or a part of one in tests. */
export interface Simulation {
  readonly now: number;
  readonly machines?: ReadonlyMap<string, Machine>;
  enter(timed: TimedInput): void;
  runUntil(at: number): void;
}

/** Real ms between ticks. */
const tickMs = 8;
/** The real ms that the world may run at a time, so that connections are served too. */
const budgetMs = 24;
/** Simulated ms between checks of the budget. */
const sliceMs = 50;
/** How far the world may run ahead of its clock to answer a request, in simulated ms. */
const maxAheadMs = 500;
/** If the world lags by more real ms than this, it stops trying to catch up. */
const maxLagMs = 1_000;

/** The state of one client's connection. */
interface ClientConnection {
  readonly onMessage: (message: ServerMessage) => void;
  readonly cluster: string | undefined;
  /** The ids of requests without a response yet. */
  readonly unanswered: Set<number>;
}

export class PacedWorld implements ApiLink {
  /** All inputs in order; empty unless `keepsInputs` is set. */
  readonly inputs: TimedInput[];
  private readonly world: Simulation;
  private readonly keepsInputs: boolean;
  /** The inputs to enter before the first new one. */
  private readonly firstInputs: Input[];
  private rate: number;
  private readonly connections = new Map<number, ClientConnection>();
  /** The number of requests without a response yet. */
  private unanswered = 0;
  private lastClient = 0;
  private anchor = { real: 0, world: 0 };
  private timer: NodeJS.Timeout | undefined;
  private isRunAheadScheduled = false;

  /**
   * @param speed simulated ms per real ms.
   * @param keepsInputs whether to keep the inputs for saving. They grow with every request.
   * @param past the inputs of the saved session that it continues.
   * @param book that session's book.
   */
  constructor(
    world: Simulation,
    speed: number,
    keepsInputs = false,
    past: readonly TimedInput[] = [],
    book?: RecordedChoices,
  ) {
    this.firstInputs = revisionInputs({ book, inputs: past });
    this.world = world;
    this.keepsInputs = keepsInputs;
    this.rate = speed;
    this.inputs = keepsInputs ? [...past] : [];
    this.disconnectPastClients(past);
  }

  /** Simulated ms per real ms. At 0, time advances only as far as responses need. */
  get speed(): number {
    return this.rate;
  }

  set speed(speed: number) {
    this.setAnchor();
    this.rate = speed;
  }

  get now(): number {
    return this.world.now;
  }

  complete(pod: string, line: string, cluster?: string): Completion {
    const machines = [...(this.world.machines?.values() ?? [])];
    const own = machines.filter(({ description }) => description.cluster === cluster);
    return completeInPod(own, pod, line);
  }

  start(): void {
    this.setAnchor();
    this.timer = setInterval(() => this.tick(), tickMs);
  }

  stop(): void {
    clearInterval(this.timer);
    this.timer = undefined;
  }

  /** Enters an input at the current time. */
  enter(input: Input): void {
    for (const first of this.firstInputs.splice(0)) this.enter(first);
    // A paused or slow world may have run ahead for a response. Continue from there.
    if (this.rate < 1 && this.world.now > this.target) this.setAnchor();
    const timed = { at: this.world.now + timeResolution, input };
    if (this.keepsInputs) this.inputs.push(timed);
    this.world.enter(timed);
    this.scheduleRunAhead();
  }

  /** Passes a message from the API server to its client. Only the world calls this. */
  answer(client: number, message: ServerMessage): void {
    const connection = this.connections.get(client);
    if (connection === undefined) return;
    if (message.type === 'response') this.settle(connection, message.id);
    connection.onMessage(message);
  }

  open(onMessage: (message: ServerMessage) => void, cluster?: string): ApiConnection {
    const client = (this.lastClient += 1);
    const connection: ClientConnection = { onMessage, cluster, unanswered: new Set() };
    this.connections.set(client, connection);
    return {
      send: (message) => this.send(client, connection, message),
      close: () => {
        if (!this.connections.delete(client)) return;
        this.settle(connection, -1);
        this.enterMessage(client, null, cluster);
      },
    };
  }

  /** Disconnects the clients of a saved session, and makes sure that new clients get new ids. */
  private disconnectPastClients(past: readonly TimedInput[]): void {
    const open = new Map<number, string | undefined>();
    for (const { input } of past) {
      if (input.type !== 'api') continue;
      this.lastClient = Math.max(this.lastClient, input.client);
      if (input.message === null) open.delete(input.client);
      else open.set(input.client, input.cluster);
    }
    for (const [client, cluster] of open) this.enterMessage(client, null, cluster);
  }

  private enterMessage(client: number, message: unknown, cluster: string | undefined): void {
    this.enter({ type: 'api', client, message, ...(cluster && { cluster }) });
  }

  private send(client: number, connection: ClientConnection, message: ClientMessage): void {
    if (message.type === 'cancel') this.settle(connection, message.id);
    else if (message.type === 'request') {
      connection.unanswered.add(message.id);
      this.unanswered += 1;
    }
    this.enterMessage(client, message, connection.cluster);
  }

  /** Marks a request as answered; with a negative id, all requests of the connection. */
  private settle({ unanswered }: ClientConnection, id: number): void {
    if (id < 0) {
      this.unanswered -= unanswered.size;
      unanswered.clear();
    } else if (unanswered.delete(id)) this.unanswered -= 1;
  }

  private get target(): number {
    return this.anchor.world + (performance.now() - this.anchor.real) * this.rate;
  }

  /** Continues from the world's current time. Call it after something else has run the world. */
  setAnchor(): void {
    this.anchor = { real: performance.now(), world: this.world.now };
  }

  private tick(): void {
    const { world, target, rate } = this;
    const until = performance.now() + budgetMs;
    // A breakpoint may change the speed meanwhile.
    while (world.now < roundTime(target) && performance.now() < until && this.rate === rate) {
      world.runUntil(Math.min(roundTime(target), world.now + sliceMs));
    }
    if (target - world.now > maxLagMs * this.rate) this.setAnchor();
  }

  /**
   * Schedules a run ahead to the pending responses, so that clients do not wait for the next tick.
   */
  private scheduleRunAhead(): void {
    if (this.isRunAheadScheduled) return;
    this.isRunAheadScheduled = true;
    setImmediate(() => {
      this.isRunAheadScheduled = false;
      this.runAhead();
    });
  }

  private runAhead(): void {
    const { world } = this;
    const limit = this.target + maxAheadMs;
    const until = performance.now() + budgetMs;
    while (this.unanswered > 0 && world.now < limit && performance.now() < until) {
      world.runUntil(world.now + 0.5);
    }
    if (this.unanswered > 0 && world.now < limit) this.scheduleRunAhead();
  }
}
