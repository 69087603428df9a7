/** The interface of a diagram's builder, and the look-ups that builders share. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { Observer } from '../observer/observer.ts';
import type { ChartChoice, PodSummary } from './types.ts';

/** The parts of an engine that a builder may read. */
export type DiagramSource = ObservedWorld;

/** An object, or a machine, which has the kind `machine` and no object. */
export interface DiagramSubject {
  readonly kind: string;
  readonly name: string;
  readonly object?: ApiObject;
}

/** Builds one kind of diagram. It gets only subjects of the kinds in `diagramSubjects`. */
export interface DiagramBuilder<Data> {
  /** Whether it can draw a step's subject that does not exist. That has no `object`. */
  readonly acceptsMissingSubject?: true;
  /** Whether selecting the subject offers this diagram. */
  appliesTo(subject: DiagramSubject, source: DiagramSource): boolean;
  /** Whether it explains the subject's current problem, and so comes before the others. */
  isFirstFor?(subject: DiagramSubject, source: DiagramSource): boolean;
  /**
   * Returns plain data, or undefined if there is nothing to draw yet.
   * @param subject undefined for the latest of its kind.
   */
  build(
    subject: DiagramSubject | undefined,
    source: DiagramSource,
    choice?: ChartChoice,
  ): Data | undefined | Promise<Data | undefined>;
}

/** Returns a Pod itself, or the Pods that an object owns directly or indirectly, by name. */
export function podsOf(object: ApiObject | undefined, { objects, cluster }: Observer): Pod[] {
  if (object === undefined) return [];
  if (object.kind === 'Pod') return [object as Pod];
  const isOwned = (each: ApiObject | undefined, levels: number): boolean =>
    each?.metadata.ownerReferences?.some(
      ({ uid }) =>
        uid === object.metadata.uid || (levels > 1 && isOwned(objects.get(uid), levels - 1)),
    ) === true;
  return [...cluster.of<Pod>('Pod').values()].filter((pod) => isOwned(pod, 2)).toSorted(byName);
}

/** Returns the time from which requests are the user's own, and not those of a lesson's setup. */
export const userStartOf = ({ lesson }: DiagramSource): number => lesson?.setupEndedAt ?? 0;

export const byName = (a: ApiObject, b: ApiObject): number =>
  a.metadata.name < b.metadata.name ? -1 : 1;

/** Returns the newest object of a kind that passes a test, outside the cluster's own namespaces. */
export function latestOf<T extends ApiObject>(
  kind: string,
  { cluster }: Observer,
  isWanted: (object: T) => boolean = () => true,
): T | undefined {
  return [...cluster.of<T>(kind).values()].findLast(
    (object) => object.metadata.namespace?.startsWith('kube-') !== true && isWanted(object),
  );
}

export function podSummary(pod: Pod, observer: Observer): PodSummary {
  const { uid, name, status, ready, look, node = '' } = observer.podViewOf(pod);
  return { uid, name, status, ready, look, node };
}
