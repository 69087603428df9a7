import type { Machine } from '../host/index.ts';
import type { Ms } from '../kernel/index.ts';
import type { Progress } from '../lesson/progress/progress.ts';
import type { WorldDefinition } from '../world/index.ts';
import type { Observer } from './observer/observer.ts';
import type { MachineDetails, MachineQuery } from './queries/machine-query.ts';

/** The parts of a running world that queries and diagrams read. */
export interface ObservedWorld {
  readonly definition: WorldDefinition;
  readonly epoch: number;
  readonly observer: Observer;
  /** The learner's progress, if a lesson is running. */
  readonly lesson: Progress | undefined;
  /** The simulated time that is shown. */
  readonly now: Ms;
  /** The machines in this thread, by name. Always includes the control plane and the laptop. */
  readonly machines: ReadonlyMap<string, Machine>;
  queryMachine(machine: string, request: MachineQuery): Promise<MachineDetails | undefined>;
}

/** Returns a world whose observer has only one cluster's objects. Without a name, returns the whole. */
export function inCluster(whole: ObservedWorld, cluster: string | undefined): ObservedWorld {
  if (cluster === undefined) return whole;
  const { definition, machines, now, epoch, lesson } = whole;
  const observer = whole.observer.forCluster(cluster);
  return {
    definition,
    observer,
    machines,
    now,
    epoch,
    lesson,
    queryMachine: whole.queryMachine.bind(whole),
  };
}
