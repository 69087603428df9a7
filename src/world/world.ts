/** A world, or the part of it that one shard runs: the composition root of everything simulated. */
import type { Descriptions } from '../api/open-api.ts';
import { hollowHost, isHollowTarget, realWorkersIn } from '../host/fleet/fleet.ts';
import type { Machine, MachineDescription } from '../host/index.ts';
import {
  type RecordedChoices,
  type Ms,
  Shard,
  type ShardPlan,
  type TraceSink,
  historyHash,
} from '../kernel/index.ts';
import type { ApiResponder } from './inputs/api-port.ts';
import { assemble } from './assemble.ts';
import { type WorldDefinition, apiEndpointMachine, isNode } from './definition.ts';
import { inputAddress } from './inputs/input-handler.ts';
import { MachineWatcher } from '../trace/machine-watcher.ts';
import type { Input, TimedInput } from './inputs/input.ts';
import type { Watch } from '../trace/watch-records.ts';
import { normalizedSink } from '../trace/cluster-sink.ts';
import { hasSharedStream } from '../lib/shared-stream.ts';

export interface WorldOptions {
  readonly definition: WorldDefinition;
  readonly seed: number;
  /** Milliseconds between 1970-01-01 UTC and the world's time 0. */
  readonly epoch: number;
  /** Receives the trace. The history hash is computed even without it. */
  readonly sink?: TraceSink;
  /** Selects the machines that this shard runs. Defaults to all. */
  readonly mine?: (machine: string) => boolean;
  /** Receives the API server's responses to real clients. */
  readonly answer?: ApiResponder;
  /**
   * Returns the field descriptions for `kubectl explain`. They must be loaded before the first use.
   */
  readonly descriptions?: () => Descriptions | undefined;
  /** If false, statecharts keep and report no transitions, which only the page shows. */
  readonly logsTransitions?: boolean;
  /** The random choices to replay, from the release that started this history. */
  readonly book?: RecordedChoices | undefined;
}

/** The origin of external inputs, which sorts them before the sites' events at the same time. */
const outside = -1;

export class World {
  readonly definition: WorldDefinition;
  readonly plan: ShardPlan;
  readonly shard: Shard;
  /** The machines of this shard. */
  machines: ReadonlyMap<string, Machine>;
  /** The things that are reported in addition to the trace. */
  watched: Watch | undefined;
  private inputs = 0;
  private readonly sink: TraceSink;
  /** By site. */
  private readonly watchers: (MachineWatcher | undefined)[] = [];

  constructor(options: WorldOptions) {
    const { definition, seed, epoch, sink, mine, answer, descriptions, book } = options;
    this.definition = definition;
    this.plan = {
      seed,
      sites: definition.machines.map(({ name }) => name),
      lookahead: definition.latencyMs,
      epoch,
      hasSharedStream: hasSharedStream(definition.name, book),
      ...(book === undefined ? {} : { book }),
    };
    this.sink = sink ? normalizedSink(sink, definition.machines) : () => undefined;
    this.shard = new Shard(this.plan, mine ?? (() => true), (entry) => {
      this.sink(entry);
      if (this.watched !== undefined) this.watchers[entry.site]?.handleEntry(entry);
    });
    this.shard.logsTransitions = options.logsTransitions ?? true;
    this.machines = assemble(definition, this.shard, {
      answer: answer ?? (() => undefined),
      descriptions: descriptions ?? (() => undefined),
    });
    for (const { site, description } of this.machines.values()) {
      const startsOff =
        description.isSpare || (definition.setup === 'minikube' && isNode(description));
      if (!startsOff) site.after(0, inputAddress, { type: 'boot' });
    }
  }

  get now(): Ms {
    return this.shard.now;
  }

  /**
   * Schedules an input at a future time. Every shard gets every input in the same order, and only
   * counts those that are not for its machines.
   */
  enter({ at, input }: TimedInput): void {
    this.inputs += 1;
    for (const machine of this.targetsOf(input)) {
      const site = this.plan.sites.indexOf(machine);
      if (!this.shard.sites.has(site)) continue;
      const event = { type: 'input', input };
      this.shard.post({ at, origin: outside, seq: this.inputs, site, to: inputAddress, event });
    }
  }

  /** Reports these things to the sink from now on, starting with their present state. */
  watch(watch: Watch | undefined): void {
    for (const watcher of this.watchers.splice(0)) watcher?.stop();
    this.watched = watch;
    if (watch === undefined) return;
    for (const machine of this.machines.values()) {
      this.watchers[machine.site.index] = new MachineWatcher(machine, watch, this.sink);
    }
  }

  /** Runs up to and including a time. */
  runUntil(at: Ms): void {
    this.shard.runUntil(at);
  }

  /** Drops all other machines. Other shards, which have reached the same time, run those. */
  narrow(isMine: (machine: string) => boolean): void {
    this.shard.retainSites(isMine);
    this.machines = new Map([...this.machines].filter(([name]) => isMine(name)));
  }

  get hash(): string {
    return historyHash(this.shard.hashes);
  }

  /** Returns the names of the machines that an input is for. */
  private targetsOf(input: Input): readonly string[] {
    const { machines, fleet } = this.definition;
    if (input.type === 'fault') {
      const { fault } = input;
      if (fleet && 'machine' in fault && isHollowTarget(fleet, fault.machine))
        return [hollowHost, ...realWorkersIn(fleet, fault.machine)];
      return 'machine' in fault ? [fault.machine] : machines.map(({ name }) => name);
    }
    if (input.type === 'download' || input.type === 'revision') return this.plan.sites;
    const first = (role: MachineDescription['role']): string =>
      machines.find((machine) => machine.role === role)?.name ?? '';
    if (input.type === 'api')
      return [apiEndpointMachine(this.definition, input.cluster)?.name ?? ''];
    if (input.type === 'goal-request' && input.route) return [input.route.machine];
    if (input.type === 'edited') return [input.machine];
    if (input.type === 'file' && input.machine !== undefined) return [input.machine];
    // `worker-1/1` is a terminal on that machine. All others are on the workstation.
    const named = 'terminal' in input ? input.terminal.split('/')[0] : undefined;
    return [machines.some(({ name }) => name === named) ? (named as string) : first('workstation')];
  }
}
