/**
 * One site's part of the visitors. The workstation's site accepts the inputs, and the site of a
 * cluster's first machine times its requests. Neither needs its machine to be powered on.
 */
import type { Machine } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import type { ServingContainer } from '../../host/net/call-tracer.ts';
import type { EtcdDisk } from '../../k8s/etcd/index.ts';
import type { TimerHandle } from '../../kernel/index.ts';
import { visitorStreamId, visitorsProblem } from '../../lib/traffic/visitor-input.ts';
import type { VisitorStream, VisitorsInput, VisitorTarget } from '../../lib/traffic/visitors.ts';
import type { WorldDefinition } from '../definition.ts';
import { type ArrivingRequest, Entrance, entranceSites } from './entrance.ts';

export type VisitorEvent = { readonly type: 'visitor' } & (
  | { readonly step: 'set'; readonly id: string; readonly input: VisitorsInput }
  | { readonly step: 'due'; readonly id: string }
  | { readonly step: 'enter'; readonly request: ArrivingRequest }
);

interface RequestSchedule {
  readonly to: VisitorTarget;
  readonly intervalMs: number;
  /** The start of the interval of the next request. */
  slotAt: number;
  sent: number;
  timer?: TimerHandle;
}

/** Its multiples spread the requests within their intervals, so they keep step with no timer. */
const goldenRatio = 0.618_033_988_75;
/** Every checkpoint has its own copy of each access log. */
const keptLogLines = 2_000;

export class Visitors {
  private readonly machine: Machine;
  private readonly world: WorldDefinition;
  private readonly etcd: EtcdDisk;
  private readonly address: number;
  private readonly streams = new Map<string, VisitorStream>();
  private readonly schedules = new Map<string, RequestSchedule>();
  private entrance: Entrance | undefined;

  /** @param address the receiver, on every site, that passes events to `receive`. */
  constructor(machine: Machine, world: WorldDefinition, etcd: EtcdDisk, address: number) {
    this.machine = machine;
    this.world = world;
    this.etcd = etcd;
    this.address = address;
    machine.calls.onArrival = (pid) => visitContainer(machine, pid);
  }

  /** Starts, changes or stops a stream. Returns the reason if it refuses. */
  apply(input: VisitorsInput): string | undefined {
    const { world, streams } = this;
    const firstCluster = world.clusters?.[0]?.name;
    const problem = visitorsProblem(input, streams.values(), firstCluster);
    if (problem !== undefined) return problem;
    const { to, rate } = input;
    const [site] = entranceSites(world, to.cluster);
    if (site === undefined) return `this world has no cluster "${to.cluster}"`;
    const id = visitorStreamId(to, firstCluster);
    if (rate === 0 && !streams.has(id)) return undefined;
    const stream = { id, to, url: '', machine: world.machines[site]?.name ?? '', rate };
    if (rate === 0) streams.delete(id);
    else streams.set(id, stream);
    this.machine.calls.stream(stream);
    if (world.fleet?.hollowNodes && rate > 0) {
      const [first = '', second = ''] = world.fleet.realWorkers;
      showNote(this.machine, 'hollowVisitors', { first, second });
    }
    this.post(site, { type: 'visitor', step: 'set', id, input });
    return undefined;
  }

  receive(event: VisitorEvent): void {
    if (event.step === 'enter') this.enter(event.request);
    else if (event.step === 'set') this.reschedule(event.id, event.input);
    else this.sendNext(event.id);
  }

  private reschedule(id: string, { to, rate }: VisitorsInput): void {
    const { site } = this.machine;
    const { timer, sent = 0 } = this.schedules.get(id) ?? {};
    if (timer !== undefined) site.cancel(timer);
    if (rate === 0) return;
    this.schedules.set(id, { to, intervalMs: 1_000 / rate, slotAt: site.now, sent });
    this.sendNext(id);
  }

  private sendNext(id: string): void {
    const { site } = this.machine;
    const schedule = this.schedules.get(id) as RequestSchedule;
    schedule.sent += 1;
    schedule.slotAt += schedule.intervalMs;
    const { to, sent, slotAt, intervalMs } = schedule;
    const dueAt = slotAt + ((sent * goldenRatio) % 1) * intervalMs;
    const due: VisitorEvent = { type: 'visitor', step: 'due', id };
    schedule.timer = site.after(dueAt - site.now, this.address, due);
    this.enter({ stream: id, number: sent, to });
  }

  private enter(request: ArrivingRequest): void {
    this.entrance ??= new Entrance(this.machine, this.world, this.etcd);
    const next = this.entrance.enter(request);
    if (next) this.post(next.site, { type: 'visitor', step: 'enter', request: next.request });
  }

  private post(site: number, event: VisitorEvent): void {
    this.machine.site.send(site, this.world.latencyMs, this.address, event);
  }
}

/**
 * Returns the container of a process that a request has reached, and shortens its log.
 *
 * Simplified (Container images): A container with visitors keeps about 2,000 log lines.
 */
function visitContainer(machine: Machine, pid: number): ServingContainer | undefined {
  const process = machine.processes.get(pid);
  if (process?.container === undefined) return undefined;
  const container = runtimeOf(machine)?.containers.get(process.container);
  if (container === undefined) return undefined;
  container.log.trim(keptLogLines);
  const { uid, namespace, name } = container.sandbox.config;
  return { pod: { uid, namespace, name }, image: container.config.image };
}
