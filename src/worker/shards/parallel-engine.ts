/**
 * A world whose nodes run in other workers: the control plane and the laptop are here, the others
 * in shards, window by window. It begins where a whole world in one thread has come to, and its
 * history is the one that that world would have had.
 */
import type { Machine } from '../../host/index.ts';
import { type Ms, type TraceEntry, timeResolution } from '../../kernel/index.ts';
import type { WorldDefinition } from '../../world/bare.ts';
import { LockstepCoordinator, LocalMember, RemoteMember } from './lockstep-coordinator.ts';
import type { HistoryRecorder, Engine, InlineEngine, AdvanceLimits } from '../engine.ts';
import { interestOf } from '../playback/interest.ts';
import type { Port, ShardHandle } from './lockstep-protocol.ts';
import { type MachineQuery, type MachineDetails, lookAt } from '../queries/machine-query.ts';
import type { Observer } from '../observer/observer.ts';
import { type TimelineEntry, isMove } from '../playback/timeline-entry.ts';
import type { Mark, TimedMove } from '../protocol.ts';

/** A shard that has taken its machines over. */
export interface Opened {
  readonly handle: ShardHandle;
  readonly port: Port;
  readonly nextAt: Ms;
}

export class ParallelEngine implements Engine {
  now: Ms;
  readonly definition: WorldDefinition;
  readonly epoch: number;
  readonly machines: ReadonlyMap<string, Machine>;
  private readonly recorder: HistoryRecorder;
  private readonly coordinator: LockstepCoordinator;
  private readonly shards: readonly Opened[];
  private readonly homes: readonly number[];
  private readonly inline: InlineEngine;
  /** What has happened and is not shown yet, earliest first. */
  private coming: (TraceEntry | TimedMove)[] = [];
  private isNoticed = false;
  private isClosed = false;
  private inputs: readonly TimelineEntry[];
  private given: number;

  /**
   * @param inline the whole world, which is narrowed here: it must not be used any more.
   * @param homes site → who runs it: 0 is this thread, 1 the first of the shards.
   */
  constructor(
    inline: InlineEngine,
    inputs: readonly TimelineEntry[],
    shards: readonly Opened[],
    homes: readonly number[],
  ) {
    const { world, definition } = inline;
    const names = definition.machines.map(({ name }) => name);
    world.narrow((name) => homes[names.indexOf(name)] === 0);
    this.inline = inline;
    this.now = inline.now;
    this.definition = definition;
    this.epoch = inline.epoch;
    this.machines = world.machines;
    this.recorder = inline.recorder;
    this.shards = shards;
    this.homes = homes;
    this.inputs = inputs;
    this.given = inline.enteredCount;
    const take = (entry: TraceEntry) => this.coming.push(entry);
    inline.sink = (entry) => {
      take(entry);
      this.isNoticed ||= interestOf(entry) !== undefined;
    };
    const isNoticed = () => {
      const was = this.isNoticed;
      this.isNoticed = false;
      return was;
    };
    const members = [
      new LocalMember(world.shard, (input) => world.enter(input), isNoticed),
      ...shards.map(({ port, nextAt, handle }) => {
        const member = new RemoteMember(port, nextAt, take);
        void handle.failed.then((error) => member.close(error));
        return member;
      }),
    ];
    this.coordinator = new LockstepCoordinator(members, homes, definition.latencyMs);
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

  /** Everything that is earlier has happened, on all machines. */
  private get before(): Ms {
    return Math.min(this.coordinator.nextAt, this.inputs[this.given]?.at ?? Infinity);
  }

  async advance(until: Ms, limits: AdvanceLimits): Promise<boolean> {
    this.recorder.startAdvance(limits.stopsAtInterest);
    while (!this.isClosed) {
      if (this.show(until, limits)) return false;
      // What is to come, if it is earlier, is not known yet.
      this.now = Math.max(this.now, Math.min(until, this.before - timeResolution));
      if (this.before > until) {
        this.now = Math.max(this.now, until);
        this.lesson?.advanceTo(this.now);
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
    if (here !== undefined) return lookAt(here, request);
    const site = this.definition.machines.findIndex(({ name }) => name === machine);
    const shard = this.shards[(this.homes[site] ?? 0) - 1];
    return this.isClosed ? undefined : shard?.handle.lookAt(machine, request);
  }

  /** All shards come to the moment that one of them has reached: nothing may run meanwhile. */
  async mark(): Promise<Mark | undefined> {
    if (this.isClosed) return undefined;
    const at = this.reached;
    await this.coordinator.runUntil(at);
    return { at, hash: await this.hash() };
  }

  async hash(): Promise<string> {
    return this.coordinator.hash();
  }

  /** Nothing more is wanted: the shards forget their worlds. */
  close(): void {
    this.isClosed = true;
    this.onEntry = undefined;
    this.coordinator.close();
    for (const { handle } of this.shards) void handle.close().catch(() => undefined);
  }

  /** One piece of the way: up to the next input, or to the end, or until something stops it. */
  private async run(until: Ms, limits: AdvanceLimits): Promise<void> {
    const { coordinator } = this;
    const next = this.inputs[this.given];
    const isDue = next !== undefined && next.at <= until;
    try {
      if (isDue && coordinator.nextAt >= next.at) {
        this.given += 1;
        if (isMove(next)) this.coming.push(next);
        else await coordinator.enter(next);
      } else await coordinator.runBefore(isDue ? next.at : until + timeResolution, limits);
    } catch (error) {
      if (!this.isClosed) throw error;
    }
    // Of one machine they are in order already, and stay so.
    this.coming.sort((a, b) => a.at - b.at || siteOf(a) - siteOf(b));
  }

  /** Shows what all machines have come past; true when something stops it. */
  private show(until: Ms, { stopsAtInterest }: AdvanceLimits): boolean {
    const { coming, recorder, before } = this;
    let shown = 0;
    let isStopped = recorder.isStopped(stopsAtInterest);
    for (const entry of coming) {
      if (isStopped || entry.at > before || entry.at > until) break;
      shown += 1;
      this.now = Math.max(this.now, entry.at);
      if ('move' in entry) recorder.move(entry);
      else recorder.take(entry);
      isStopped = recorder.isStopped(stopsAtInterest);
    }
    if (shown > 0) this.coming = coming.slice(shown);
    return isStopped;
  }
}

/** A move in the lesson comes before what machines do at that moment. */
const siteOf = (entry: TraceEntry | TimedMove): number => ('site' in entry ? entry.site : -1);
