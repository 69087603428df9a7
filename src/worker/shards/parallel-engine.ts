/**
 * An engine whose nodes run in shard workers, while the control plane and the laptop stay in this
 * thread. It continues from an inline engine's state and produces the same history.
 */
import type { Machine } from '../../host/index.ts';
import { type Ms, type TraceEntry, timeResolution } from '../../kernel/index.ts';
import type { WorldDefinition } from '../../world/index.ts';
import {
  LockstepCoordinator,
  LocalShardRunner,
  RemoteShardRunner,
} from './lockstep-coordinator.ts';
import type { HistoryRecorder, Engine, InlineEngine, AdvanceLimits } from '../engine.ts';
import { interestOf } from '../playback/interest.ts';
import type { Port, ShardHandle } from './lockstep-protocol.ts';
import type { MachineDetails, MachineQuery } from '../../views/queries/machine-query.ts';
import { queryLocalMachine } from '../query-machine.ts';
import type { Observer } from '../../views/observer/observer.ts';
import { type TimelineEntry, isMove } from '../../session/timeline-entry.ts';
import type { HistoryFingerprint, TimedMove } from '../protocol.ts';
import type { RemoteFiles } from '../../session/migration/replay-engine.ts';
import { recordLimits } from '../../session/migration/recorded-files.ts';

/** A shard that has taken over its machines. */
export interface ActiveShard {
  readonly handle: ShardHandle;
  readonly port: Port;
  readonly nextAt: Ms;
}

export class ParallelEngine implements Engine {
  now: Ms;
  readonly definition: WorldDefinition;
  readonly epoch: number;
  readonly machines: ReadonlyMap<string, Machine>;
  readonly remoteFiles = new Map<string, RemoteFiles>();
  private readonly recorder: HistoryRecorder;
  private readonly coordinator: LockstepCoordinator;
  private readonly shards: readonly ActiveShard[];
  private readonly shardOfSite: readonly number[];
  private readonly inline: InlineEngine;
  /** Entries that have happened but are not shown yet, earliest first. */
  private pending: (TraceEntry | TimedMove)[] = [];
  private hasInterest = false;
  private isClosed = false;
  private onClose: (() => void) | undefined;
  private inputs: readonly TimelineEntry[];
  private enteredCount: number;

  /**
   * @param inline the whole world. It is narrowed to this thread's machines and must not be used
   * again.
   * @param shardOfSite each site's shard: 0 is this thread, 1 the first of `shards`.
   */
  constructor(
    inline: InlineEngine,
    inputs: readonly TimelineEntry[],
    shards: readonly ActiveShard[],
    shardOfSite: readonly number[],
  ) {
    const { world, definition } = inline;
    const names = definition.machines.map(({ name }) => name);
    world.narrow((name) => shardOfSite[names.indexOf(name)] === 0);
    this.inline = inline;
    this.now = inline.now;
    this.definition = definition;
    this.epoch = inline.epoch;
    this.machines = world.machines;
    this.recorder = inline.recorder;
    this.shards = shards;
    this.shardOfSite = shardOfSite;
    this.inputs = inputs;
    this.enteredCount = inline.enteredCount;
    const take = (entry: TraceEntry) => this.pending.push(entry);
    inline.sink = (entry) => {
      take(entry);
      this.hasInterest ||= interestOf(entry) !== undefined;
    };
    const takeInterest = () => {
      const was = this.hasInterest;
      this.hasInterest = false;
      return was;
    };
    const members = [
      new LocalShardRunner(world.shard, (input) => world.enter(input), takeInterest),
      ...shards.map(({ port, nextAt, handle }) => {
        const member = new RemoteShardRunner(port, nextAt, take);
        void handle.failed.then((error) => member.close(error));
        return member;
      }),
    ];
    this.coordinator = new LockstepCoordinator(members, shardOfSite, definition.latencyMs);
  }

  get observer(): Observer {
    return this.recorder.observer;
  }
  get lesson() {
    return this.recorder.lesson;
  }
  get outcomes() {
    return this.recorder.outcomes;
  }
  get edits() {
    return this.recorder.edits;
  }
  get reached(): Ms {
    return Math.max(this.now, this.coordinator.reached);
  }
  get isBeforeSentence(): boolean {
    return this.recorder.narrationBuffer.isHolding;
  }
  get interestMs(): number | undefined {
    return this.recorder.interestMs;
  }
  get stats(): Readonly<Record<string, number>> {
    return { ...this.inline.stats, shards: 1 + this.shards.length };
  }
  get onEntry() {
    return this.recorder.onEntry;
  }
  set onEntry(take: ((entry: TraceEntry) => void) | undefined) {
    this.recorder.onEntry = take;
  }

  /** The time before which all events have run, on all machines. */
  private get before(): Ms {
    return Math.min(this.coordinator.nextAt, this.inputs[this.enteredCount]?.at ?? Infinity);
  }

  async advance(until: Ms, limits: AdvanceLimits): Promise<boolean> {
    this.recorder.startAdvance(limits.stopsAtInterest, this.inputs);
    while (!this.isClosed) {
      if (this.show(until, limits)) return false;
      // Do not pass the earliest event that has yet to run.
      this.now = Math.max(this.now, Math.min(until, this.before - timeResolution));
      if (this.before > until) {
        this.now = Math.max(this.now, until);
        this.recorder.advanceTo(this.now);
        return true;
      }
      if (limits.isOver()) return false;
      await this.run(until, limits);
    }
    return false;
  }

  halt(): void {
    this.recorder.isHalted = true;
  }

  setInputs(inputs: readonly TimelineEntry[]): void {
    this.inputs = inputs;
  }

  async queryMachine(machine: string, request: MachineQuery): Promise<MachineDetails | undefined> {
    const here = this.machines.get(machine);
    if (here !== undefined) return queryLocalMachine(here, request);
    const site = this.definition.machines.findIndex(({ name }) => name === machine);
    const shard = this.shards[(this.shardOfSite[site] ?? 0) - 1];
    return this.isClosed ? undefined : shard?.handle.queryMachine(machine, request);
  }

  /**
   * Runs all shards to the furthest time reached, and returns the hash. Nothing else may run
   * meanwhile.
   */
  async fingerprint(): Promise<HistoryFingerprint | undefined> {
    if (this.isClosed) return undefined;
    const at = this.reached;
    await this.coordinator.runUntil(at);
    const [hash] = await Promise.all([this.hash(), this.fetchRemoteFiles()]);
    return this.isClosed ? undefined : { at, hash };
  }

  private async fetchRemoteFiles(): Promise<void> {
    const query = { type: 'users-files', maxLength: recordLimits.length } as const;
    const fetched = this.definition.machines
      .filter(({ name }) => !this.machines.has(name))
      .map(async ({ name }) =>
        this.remoteFiles.set(name, (await this.queryMachine(name, query)) ?? {}),
      );
    // A worker that is ended meanwhile never answers.
    await new Promise<unknown>((resolve, reject) => {
      this.onClose = () => resolve(undefined);
      Promise.all(fetched).then(resolve, reject);
    });
  }

  async hash(): Promise<string> {
    return this.coordinator.hash();
  }

  /** Closes the engine. The shards discard their worlds. */
  close(): void {
    this.isClosed = true;
    this.onClose?.();
    this.onEntry = undefined;
    this.coordinator.close();
    for (const { handle } of this.shards) void handle.close().catch(() => undefined);
  }

  /** Runs up to the next input, to `until`, or until a limit stops it. */
  private async run(until: Ms, limits: AdvanceLimits): Promise<void> {
    const { coordinator } = this;
    const next = this.inputs[this.enteredCount];
    const isDue = next !== undefined && next.at <= until;
    try {
      if (isDue && coordinator.nextAt >= next.at) {
        this.enteredCount += 1;
        if (isMove(next)) this.pending.push(next);
        else await coordinator.enter(next);
      } else await coordinator.runBefore(isDue ? next.at : until + timeResolution, limits);
    } catch (error) {
      if (!this.isClosed) throw error;
    }
    // The sort is stable, so each machine's entries keep their order.
    this.pending.sort((a, b) => a.at - b.at || siteOf(a) - siteOf(b));
  }

  /** Shows the entries that all machines have passed. Returns true if a limit stopped it. */
  private show(until: Ms, { stopsAtInterest }: AdvanceLimits): boolean {
    const { pending, recorder, before } = this;
    let shown = 0;
    let isStopped = recorder.isStopped(stopsAtInterest);
    for (const entry of pending) {
      if (isStopped || entry.at > before || entry.at > until) break;
      shown += 1;
      this.now = Math.max(this.now, entry.at);
      if ('move' in entry) recorder.move(entry);
      else recorder.take(entry);
      isStopped = recorder.isStopped(stopsAtInterest);
    }
    if (shown > 0) this.pending = pending.slice(shown);
    return isStopped;
  }
}

/** At equal times, a lesson move sorts before the machines' entries. */
const siteOf = (entry: TraceEntry | TimedMove): number => ('site' in entry ? entry.site : -1);
