/** The interface of a diagram's form, and the look-ups that these forms share. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Group } from '../../lib/picture/picture.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { Observer } from '../observer/observer.ts';
import type { FormContext } from '../pictures/form.ts';
import type { DiagramExtras } from './types.ts';

/** The parts of an engine that a diagram may read. */
export type DiagramSource = ObservedWorld;

/** An object, or a machine, which has the kind `machine` and no object. */
export interface DiagramSubject {
  readonly kind: string;
  readonly name: string;
  readonly object?: ApiObject;
}

/** A form of the tab "Diagram". It draws with the picture kit, and gets only subjects of the kinds in `diagramSubjects`. */
export interface DiagramForm {
  /** Whether it can draw a step's subject that does not exist. That has no `object`. */
  readonly acceptsMissingSubject?: true;
  /** Whether selecting the subject offers this diagram. */
  appliesTo(subject: DiagramSubject, source: DiagramSource): boolean;
  /** Whether it explains the subject's current problem, and so comes before the others. */
  isFirstFor?(subject: DiagramSubject, source: DiagramSource): boolean;
  /** Returns undefined if there is nothing to draw yet. */
  draw(context: DiagramContext): DiagramDrawing | undefined | Promise<DiagramDrawing | undefined>;
}

export interface DiagramContext extends FormContext {
  /** Undefined for the latest of its kind. */
  readonly subject: DiagramSubject | undefined;
  /** The key of the chosen option. It may come from a link. */
  readonly option: string | undefined;
}

export interface DiagramDrawing extends DiagramExtras {
  readonly root: Group;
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
