import type { AnyStateMachine, ContextFrom, EmittedFrom, EventFromLogic, InputFrom } from 'xstate';
import type { Chart, ChartEvent, ChartPort, ChartState } from './chart.ts';
import { ChartLog } from './chart-log.ts';
import { wordOf } from './hash.ts';
import type { Site, TimerHandle } from './site.ts';

const stateWord = wordOf('state');

/**
 * A running statechart on a site: its `{value, context}`, and its timers in the kernel's queue.
 * Emitted effects are passed to the owner in order, after the step that emitted them.
 */
export class Actor<M extends AnyStateMachine> {
  readonly chart: Chart<M>;
  /** Identifies it in the trace, such as `container web-1/nginx`. */
  readonly subject: string;
  private readonly chartWord: number;
  private readonly subjectWord: number;
  private readonly log: ChartLog | undefined;
  private readonly live: ChartState<ContextFrom<M>>;
  private readonly site: Site;
  private readonly address: number;
  /** The active timers. They are so few that a list is faster than a map. */
  private readonly timers: [id: string, timer: TimerHandle][] = [];
  private readonly port: ChartPort<EmittedFrom<M>>;
  private effects: EmittedFrom<M>[] = [];
  private readonly perform: (effect: EmittedFrom<M>) => void;

  /** @param perform executes each effect that the chart emits. */
  constructor(
    site: Site,
    chart: Chart<M>,
    subject: string,
    input: InputFrom<M>,
    perform: (effect: EmittedFrom<M>) => void,
  ) {
    this.site = site;
    this.chart = chart;
    this.subject = subject;
    this.chartWord = wordOf(chart.id);
    this.subjectWord = wordOf(subject);
    this.perform = perform;
    this.address = site.register(this);
    if (site.logsTransitions) this.log = new ChartLog(site, chart, subject, this.timers);
    this.port = {
      arm: (id, ms, event) => this.timers.push([id, site.after(ms, this.address, event)]),
      disarm: (id) => this.disarm(id),
      effect: (effect) => this.effects.push(effect),
      moved: (from, to, event, index) => this.log?.record(from, to, event, index),
    };
    this.live = chart.start(input, this.port);
    this.traceState();
    this.flush();
  }

  get value(): string {
    return this.live.value;
  }

  get context(): ContextFrom<M> {
    return this.live.context;
  }

  get isDone(): boolean {
    return this.chart.isDone(this.live);
  }

  /** Processes one event. Returns false if the current state ignores it. */
  send(event: EventFromLogic<M>): boolean {
    return this.step(event);
  }

  /** Called by the kernel when one of this actor's timers fires. */
  receive(event: ChartEvent): void {
    this.disarm(event.type);
    this.step(event);
  }

  /** Cancels all timers and leaves the chart in its current state. */
  stop(): void {
    for (const [, ticket] of this.timers.splice(0)) this.site.cancel(ticket);
    this.site.unregister(this.address);
    this.log?.finish();
  }

  /**
   * The due time of each active timer, by transition id. Used by the cluster view and in messages.
   */
  get due(): ReadonlyMap<string, number> {
    return new Map(this.timers.map(([id, ticket]) => [id, ticket.at]));
  }

  private step(event: EventFromLogic<M> | ChartEvent): boolean {
    const before = this.live.value;
    const taken = this.chart.send(this.live, event, this.port);
    if (this.live.value !== before) this.traceState();
    this.flush();
    return taken;
  }

  private disarm(id: string): void {
    const { timers } = this;
    const index = timers.findIndex((timer) => timer[0] === id);
    if (index < 0) return;
    this.site.cancel((timers[index] as [string, TimerHandle])[1]);
    if (index === timers.length - 1) timers.pop();
    else timers.splice(index, 1);
  }

  private traceState(): void {
    const { site, chart, subject } = this;
    const { value } = this.live;
    const hash = site.beginRecord();
    hash.mix(stateWord);
    hash.mix(this.chartWord);
    hash.mix(this.subjectWord);
    hash.text(value);
    site.report({ type: 'state', chart: chart.id, subject, value });
  }

  /**
   * Performs pending effects. An effect may send another event, so this loops until none are left.
   */
  private flush(): void {
    while (this.effects.length > 0) {
      const effects = this.effects;
      this.effects = [];
      for (const effect of effects) this.perform(effect);
    }
  }
}
