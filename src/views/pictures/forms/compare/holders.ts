/** Finds the object, machine or container that holds a compared value. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import type { LookUp } from '../../../../lesson/goals/scope.ts';
import { fillTarget, podsOfTarget, resolveTarget } from '../../../../lesson/progress/targets.ts';
import type { ComparedValue } from '../../../../lesson/subject/forms/compare.ts';
import type { ObjectTarget } from '../../../../lesson/subject/target.ts';
import { clusterNamesOf } from '../../../../world/definition.ts';
import type { Comparison } from '../../form.ts';

export interface Holder extends Pick<ComparedValue, 'container' | 'in'> {
  /** Values with the same id share a card. */
  readonly id: string;
  readonly object?: ApiObject | undefined;
  readonly machine?: string | undefined;
  /** Set while the target names nothing. */
  readonly outline?: ObjectTarget | undefined;
  /** Set in a world with several clusters. */
  readonly cluster?: string | undefined;
}

/** Prefers an object that is not being deleted, then a running Pod, then the newest. */
function chooseOne(objects: readonly ApiObject[]): ApiObject | undefined {
  const rankOf = (object: ApiObject): string =>
    [
      Number(object.metadata.deletionTimestamp === undefined),
      Number((object as Pod).status?.phase === 'Running'),
      object.metadata.creationTimestamp,
      object.metadata.name,
    ].join();
  return objects.toSorted((a, b) => (rankOf(a) < rankOf(b) ? 1 : -1))[0];
}

export function holderOf(value: ComparedValue, { whole }: Comparison, lookUp: LookUp): Holder {
  const { of, container, file, env, usage } = value;
  const { cluster: state, objects } = whole.observer;
  const context = { lookUp, state, defaultCluster: clusterNamesOf(whole.definition)[0] };
  const named = resolveTarget(of, context);
  const [first] = named;
  const isInside = (file ?? env ?? usage) !== undefined;
  const holder = (id: string, rest: Partial<Holder>): Holder => ({
    id: [id, container, value.in].join('/'),
    ...(container && { container }),
    ...(value.in && { in: value.in }),
    ...rest,
  });
  if (first?.kind === 'machine' || (first?.kind === 'Node' && isInside))
    return holder(first.name, { machine: first.name });
  const pods =
    isInside && first?.kind !== 'Pod' ? named.flatMap((each) => podsOfTarget(each, context)) : [];
  const object = chooseOne(
    (pods.length > 0 ? pods : named).flatMap(({ uid = '' }) => objects.get(uid) ?? []),
  );
  if (object) return holder(object.metadata.uid, { object, cluster: state.clusterOf(object) });
  const target = fillTarget(of, context);
  return holder(of, { outline: target ?? { kind: '' }, cluster: target?.cluster });
}
