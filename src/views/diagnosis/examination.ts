/** One examination of one cluster: what rules can read, and how they follow a reference. */
import type { ApiObject } from '../../api/object.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { Observer } from '../observer/observer.ts';
import type { ChainLink, Diagnosis, RuleFinding } from './diagnosis.ts';

/** An object's own findings, and the diagnoses that `follow` gave for what it depends on. */
export type Findings = readonly (RuleFinding | Diagnosis)[];

/** Examines one object. It reports only what is true now and will not pass by itself. */
export type Rule<T = never> = (object: T, examination: Examination) => Findings | Promise<Findings>;

export interface Rules {
  /** By kind. `*` examines every object, before the rule for its kind. */
  readonly kinds?: Readonly<Record<string, Rule>>;
  /** Checks of what is no object, such as a machine or the kubeconfig. */
  readonly checks?: readonly ((
    examination: Examination,
  ) => readonly Diagnosis[] | Promise<readonly Diagnosis[]>)[];
}

export interface CoreEvent extends ApiObject {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTimestamp?: string;
  readonly involvedObject: { readonly uid?: string; readonly fieldPath?: string };
}

export function linkTo({ kind, metadata: { name, namespace, uid } }: ApiObject): ChainLink {
  return { kind, name, namespace, uid };
}

/** Returns ` -n NAME`, or nothing for the namespace `default`. */
export const namespaceFlag = (namespace: string | undefined): string =>
  !namespace || namespace === 'default' ? '' : ` -n ${namespace}`;

export const describeCommand = ({ kind, metadata }: ApiObject): string =>
  `kubectl describe ${kind.toLowerCase()} ${metadata.name}${namespaceFlag(metadata.namespace)}`;

export class Examination {
  readonly world: ObservedWorld;
  /** The observer of this cluster only. */
  readonly observer: Observer;
  readonly cluster: ClusterState;
  private readonly rules: readonly Rules[];
  private readonly results = new Map<string, readonly Diagnosis[]>();
  private readonly values = new Map<unknown, unknown>();

  /**
   * @param rules for each object, the first rule with a certain, known cause decides.
   * @param earlier objects to examine instead of the present ones.
   */
  constructor(
    world: ObservedWorld,
    clusterName: string | undefined,
    rules: readonly Rules[],
    earlier?: ClusterState,
  ) {
    this.world = world;
    this.observer = world.observer.forCluster(clusterName);
    this.cluster = earlier ?? this.observer.cluster;
    this.rules = rules;
  }

  /** Returns what is wrong with an object or with what it depends on. Await each call in turn. */
  async follow(object: ApiObject): Promise<readonly Diagnosis[]> {
    const { uid } = object.metadata;
    const known = this.results.get(uid);
    if (known !== undefined) return known;
    // References may form a cycle.
    this.results.set(uid, []);
    const diagnoses = (await this.applyRules(object)).map((finding) => ({
      ...finding,
      chain: [linkTo(object), ...('chain' in finding ? finding.chain : [])],
      cluster: this.observer.clusterName,
    }));
    this.results.set(uid, diagnoses);
    return diagnoses;
  }

  /** Computes a value, such as an index, once in this examination. */
  once<T>(compute: (examination: Examination) => T): T {
    if (!this.values.has(compute)) this.values.set(compute, compute(this));
    return this.values.get(compute) as T;
  }

  /** Returns the simulated ms since a timestamp, or NaN if there is none. */
  since(timestamp: string | undefined): number {
    return this.world.epoch + this.world.now - Date.parse(timestamp ?? '');
  }

  /** Returns an object's events, oldest first. An event outlasts its cause. */
  eventsOf({ metadata }: ApiObject): readonly CoreEvent[] {
    return this.once(indexEvents).get(metadata.uid) ?? [];
  }

  private async applyRules(object: ApiObject): Promise<Findings> {
    const uncertain: RuleFinding[] = [];
    for (const { kinds = {} } of this.rules) {
      for (const kind of ['*', object.kind].filter((each) => Object.hasOwn(kinds, each))) {
        const findings = await (kinds[kind] as Rule<ApiObject>)(object, this);
        if (findings.some(isCertain)) return findings;
        uncertain.push(...findings);
      }
    }
    return uncertain;
  }
}

export const isCertain = ({ cause, mayBeIntended }: RuleFinding): boolean =>
  cause.is !== 'unknown' && mayBeIntended !== true;

function indexEvents({ cluster }: Examination): ReadonlyMap<string, readonly CoreEvent[]> {
  const revision = ({ metadata }: CoreEvent): number => Number(metadata.resourceVersion);
  const index = new Map<string, CoreEvent[]>();
  const events = [...cluster.of<CoreEvent>('Event').values()];
  for (const event of events.sort((a, b) => revision(a) - revision(b))) {
    const { uid = '' } = event.involvedObject;
    if (index.get(uid)?.push(event) === undefined) index.set(uid, [event]);
  }
  return index;
}
