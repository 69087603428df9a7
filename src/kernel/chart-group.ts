/**
 * Runs one statechart for many things at once, such as the Pods in the scheduler or the keys in a
 * work queue. Transitions are reported but not hashed, so they are no part of a history's identity.
 */
import type { AnyStateMachine, ContextFrom, EmittedFrom, EventFromLogic, InputFrom } from 'xstate';
import type { Chart, ChartEvent, ChartPort, ChartState } from './chart.ts';
import { type ChartTransition, EntryCounts, keptTransitions } from './chart-log.ts';
import type { Site, TimerHandle } from './site.ts';
import type { Ms } from './time.ts';

export interface ChartGroupOptions<M extends AnyStateMachine, Item> {
  readonly chart: Chart<M>;
  readonly subject: string;
  /** How many finished instances are kept for display. */
  readonly keeps: number;
  /** Executes an effect that an instance has emitted. */
  perform(effect: EmittedFrom<M>, item: Item): void;
  /** Returns the due times of the timers that the owner runs for an instance, by their event's type. */
  timersOf?(item: Item): readonly (readonly [string, Ms])[];
}

interface TimerEvent {
  readonly timer: number;
  readonly event: ChartEvent;
}

/** @typeParam Item the owner's data for one instance, which is passed to `perform`. */
export class ChartGroup<M extends AnyStateMachine, Item = unknown> {
  readonly site: Site;
  readonly options: ChartGroupOptions<M, Item>;
  /** The instances that have not finished, oldest first. */
  readonly running = new Set<ChartInstance<M, Item>>();
  /** The latest finished instances, oldest first. */
  readonly finished: ChartInstance<M, Item>[] = [];
  /** How often each state has been entered. */
  readonly entries: EntryCounts;
  /** The instance that made the latest transition. */
  last: ChartInstance<M, Item> | undefined;
  private readonly address: number;
  private readonly timers = new Map<number, ChartInstance<M, Item>>();
  private lastTimer = 0;

  constructor(site: Site, options: ChartGroupOptions<M, Item>) {
    this.site = site;
    this.options = options;
    this.entries = new EntryCounts(options.chart);
    this.address = site.register(this);
  }

  /**
   * Starts an instance. Effects of its initial state are performed by its first `send`.
   *
   * @param isKept whether it is listed in `finished` afterwards.
   */
  start(key: string, item: Item, input: InputFrom<M>, isKept = true): ChartInstance<M, Item> {
    const instance = new ChartInstance(this, key, item, input, isKept);
    this.running.add(instance);
    return instance;
  }

  /** Drops all instances and their timers, because their owner has ended. */
  stop(): void {
    this.running.clear();
    this.timers.clear();
    this.site.unregister(this.address);
  }

  /** Called by the kernel only. */
  receive({ timer, event }: TimerEvent): void {
    const instance = this.timers.get(timer);
    this.timers.delete(timer);
    instance?.fire(event);
  }

  /** Called by an instance only. */
  startTimer(instance: ChartInstance<M, Item>, ms: Ms, event: ChartEvent): TimerHandle {
    this.timers.set(++this.lastTimer, instance);
    return this.site.after(ms, this.address, { timer: this.lastTimer, event } satisfies TimerEvent);
  }

  /** Called by an instance only. */
  cancelTimer(handle: TimerHandle): void {
    this.timers.delete((handle.event as TimerEvent).timer);
    this.site.cancel(handle);
  }

  /** Called by an instance only. */
  record(instance: ChartInstance<M, Item>, transition: ChartTransition, index: number): void {
    this.last = instance;
    this.entries.add(index);
    this.site.report(transition);
  }

  /** Called by an instance only, when it has reached a final state. */
  finish(instance: ChartInstance<M, Item>): void {
    if (!this.running.delete(instance) || !instance.isKept) return;
    if (this.finished.push(instance) > this.options.keeps) this.finished.shift();
  }
}

/** One running statechart of a group. */
export class ChartInstance<M extends AnyStateMachine, Item> implements ChartPort<EmittedFrom<M>> {
  readonly key: string;
  readonly item: Item;
  isKept: boolean;
  /** The latest transitions, oldest first. */
  readonly transitions: ChartTransition[] = [];
  private readonly group: ChartGroup<M, Item>;
  private readonly instance: number;
  private readonly live: ChartState<ContextFrom<M>>;
  private timers: Map<string, TimerHandle> | undefined;
  private effects: EmittedFrom<M>[] | undefined;

  constructor(
    group: ChartGroup<M, Item>,
    key: string,
    item: Item,
    input: InputFrom<M>,
    isKept: boolean,
  ) {
    this.group = group;
    this.instance = ++group.site.chartInstanceCount;
    this.key = key;
    this.item = item;
    this.isKept = isKept;
    this.live = group.options.chart.start(input, this);
  }

  get value(): string {
    return this.live.value;
  }

  get context(): ContextFrom<M> {
    return this.live.context;
  }

  get isDone(): boolean {
    return this.group.options.chart.isDone(this.live);
  }

  /** The due time of each active timer, by its event's type. */
  get due(): ReadonlyMap<string, number> {
    const own = [...(this.timers ?? [])].map(([id, handle]) => [id, handle.at] as const);
    return new Map([...own, ...(this.group.options.timersOf?.(this.item) ?? [])]);
  }

  /** Processes one event, then performs its effects. Returns false if the state ignores it. */
  send(event: EventFromLogic<M> | ChartEvent): boolean {
    const { group } = this;
    const isTaken = group.options.chart.send(this.live, event, this);
    if (isTaken && this.isDone) group.finish(this);
    const { effects } = this;
    if (effects === undefined) return isTaken;
    this.effects = undefined;
    for (const effect of effects) group.options.perform(effect, this.item);
    return isTaken;
  }

  /** Called by the group only, when a timer is due. */
  fire(event: ChartEvent): void {
    this.timers?.delete(event.type);
    this.send(event);
  }

  arm(id: string, ms: number, event: ChartEvent): void {
    (this.timers ??= new Map()).set(id, this.group.startTimer(this, ms, event));
  }

  disarm(id: string): void {
    const handle = this.timers?.get(id);
    if (handle === undefined) return;
    this.timers?.delete(id);
    this.group.cancelTimer(handle);
  }

  effect(effect: EmittedFrom<M>): void {
    if (this.effects === undefined) this.effects = [effect];
    else this.effects.push(effect);
  }

  moved(from: string, to: string, { type, detail = '' }: ChartEvent, index: number): void {
    const { group, key, instance, isKept, transitions } = this;
    if (!group.site.logsTransitions) return;
    const { chart, subject } = group.options;
    const transition: ChartTransition = {
      type: 'transition',
      at: group.site.now,
      chart: chart.id,
      subject,
      key,
      instance,
      isKept,
      from,
      to,
      event: type,
      detail,
    };
    if (transitions.push(transition) > 2 * keptTransitions) transitions.splice(0, keptTransitions);
    group.record(this, transition, index);
  }
}
