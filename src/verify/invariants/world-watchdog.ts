/** Checks each of a world's clusters on its own: a fault in one excuses nothing in another. */
import type { TraceSink } from '../../kernel/index.ts';
import {
  apiEndpointMachine,
  clusterNamesOf,
  type WorldDefinition,
} from '../../world/definition.ts';
import { federationInvariants } from './federation.ts';
import type { Invariant } from './invariant.ts';
import { invariants } from './list.ts';
import type { InvariantView, WatchedWorld } from './view.ts';
import { type Violation, Watchdog } from './watchdog.ts';

export interface WatchedCluster {
  /** Undefined in a world with one cluster. */
  readonly name: string | undefined;
  /** Whether it is a federation's control plane. Its view has the whole world: see `forCluster`. */
  readonly isFederation: boolean;
  readonly invariants: readonly Invariant[];
  readonly view: InvariantView;
}

export class WorldWatchdog {
  private readonly definition: WorldDefinition;
  private readonly clusters: readonly (Omit<WatchedCluster, 'view'> & { watchdog: Watchdog })[];

  constructor(definition: WorldDefinition) {
    this.definition = definition;
    this.clusters = (definition.clusters ? clusterNamesOf(definition) : [undefined]).map((name) => {
      const isFederation =
        !definition.isCloud && apiEndpointMachine(definition, name)?.isStandalone === true;
      const own = isFederation ? federationInvariants : invariants;
      const watchdog = new Watchdog({ invariants: own, from: definition.openAt });
      return { name, isFederation, invariants: own, watchdog };
    });
  }

  /** Sets the world to watch. Its sink must be `sink`, or call it. */
  attach({ machines, plan }: WatchedWorld): readonly WatchedCluster[] {
    return this.clusters.map(({ watchdog, ...cluster }) => {
      const own = [...machines].filter(
        ([, { description }]) => cluster.isFederation || description.cluster === cluster.name,
      );
      return { ...cluster, view: watchdog.attach({ machines: new Map(own), plan }) };
    });
  }

  /** The laptop belongs to no cluster, so the first watchdog gets its entries. */
  readonly sink: TraceSink = (entry) => {
    const cluster = this.definition.machines[entry.site]?.cluster ?? this.clusters[0]?.name;
    for (const { name, isFederation, watchdog } of this.clusters)
      if (isFederation || name === cluster) watchdog.sink(entry);
  };

  get violations(): readonly Violation[] {
    return this.clusters.flatMap(({ name, watchdog }) =>
      watchdog.violations.map((one) => (name ? { ...one, what: `${one.what} (${name})` } : one)),
    );
  }
}
