/** Lists the edits that turn a learner's objects into a solution's, the likeliest cause first. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { isStaticPod, maintainedObjects } from '../review/objects.ts';
import { type FieldEdit, fieldEdits } from './field-edits.ts';
import { keyOf, type WriteTimes } from './written-objects.ts';

export interface Side {
  readonly state: ClusterState;
  readonly writes: WriteTimes;
  /** When the step began. */
  readonly begunAt: Ms;
}

export type ObjectEdit = { readonly object: ApiObject; readonly cluster: string | undefined } & (
  | { readonly is: 'missing' | 'extra' }
  | { readonly is: 'field'; readonly edit: FieldEdit }
);

export function objectEdits(own: Side, solved: Side, cluster: string | undefined): ObjectEdit[] {
  const isWritten = (object: ApiObject): boolean =>
    [own, solved].some(({ writes }) => writes.has(keyOf(object))) &&
    !isStaticPod(object) &&
    object.metadata.generateName === undefined;
  const [mine = [], theirs = []] = [own, solved].map(({ state }) =>
    [...maintainedObjects(state.forCluster(cluster)).values()].filter(isWritten),
  );
  const [extra, missing] = [without(mine, theirs), without(theirs, mine)];
  /** The name of a new object may be a free choice. */
  const partnerOf = (object: ApiObject): ApiObject | undefined => {
    const alike = (other: ApiObject): boolean =>
      other.kind === object.kind && other.metadata.namespace === object.metadata.namespace;
    const isRenamed = [extra, missing].every((list) => list.filter(alike).length === 1);
    return extra.includes(object) && isRenamed
      ? missing.find(alike)
      : theirs.find((other) => keyOf(other) === keyOf(object));
  };
  const partners = mine.map(partnerOf);
  const edits = mine.flatMap((object, index): ObjectEdit[] => {
    const partner = partners[index];
    return partner
      ? fieldEdits(object, partner).map((edit) => ({ is: 'field', object, edit, cluster }))
      : [{ is: 'extra', object, cluster }];
  });
  const added = missing
    .filter((object) => !partners.includes(object))
    .map((object): ObjectEdit => ({ is: 'missing', object, cluster }));
  const isOfStep = ({ object }: ObjectEdit): number =>
    Number([own, solved].some((side) => (side.writes.get(keyOf(object)) ?? 0) >= side.begunAt));
  return [...edits, ...added].toSorted((a, b) => isOfStep(b) - isOfStep(a));
}

const without = (objects: readonly ApiObject[], others: readonly ApiObject[]): ApiObject[] =>
  objects.filter((object) => !others.some((other) => keyOf(other) === keyOf(object)));
