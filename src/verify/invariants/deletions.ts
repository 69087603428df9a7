import type { ApiObject } from '../../api/object.ts';
import type { Namespace, Pod } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import { type LivenessInvariant, type SafetyInvariant, nameOf } from './invariant.ts';

/** No object is removed while it has finalizers. */
export const finalizersHold: SafetyInvariant = {
  holds: 'always',
  name: 'objects with finalizers are not removed',
  check(_view, change) {
    if (change.type !== 'write' || !change.isGone) return [];
    // An update that removes the last finalizer deletes the object in its previous state.
    if (change.request !== 'delete' && change.request !== 'deletecollection') return [];
    // A second deletion may drop the garbage collector's finalizer that the first one added.
    const left = finalizersOf(change.object).filter((each) => !collectors.has(each));
    return left.length === 0
      ? []
      : [`${nameOf(change.object)} was removed while it had the finalizers ${left.join(', ')}`];
  },
};

const collectors: ReadonlySet<string> = new Set(['foregroundDeletion', 'orphan']);

/** How long a kubelet may need beyond a Pod's grace period. */
const kubeletMs = 30_000;

/** A deleted object is removed once its finalizers are gone and its grace period has ended. */
export const deletionsComplete: LivenessInvariant = {
  holds: 'settles',
  name: 'deleted objects are removed after their finalizers and grace period',
  // After an outage, a kubelet's watch may need a little over half a minute to reconnect.
  withinMs: 90_000,
  check(view) {
    const wrong: string[] = [];
    for (const object of view.objects.values()) {
      const { deletionTimestamp } = object.metadata;
      if (deletionTimestamp === undefined || finalizersOf(object).length > 0) continue;
      // For a Pod, this is the end of its grace period.
      const due = parseTime(deletionTimestamp) ?? 0;
      const isBound = object.kind === 'Pod' && (object as Pod).spec?.nodeName !== undefined;
      if (view.clock > due + (isBound ? kubeletMs : 0)) {
        wrong.push(`${nameOf(object)} was deleted but still exists`);
      }
    }
    return wrong;
  },
};

function finalizersOf(object: ApiObject): readonly string[] {
  const own = object.metadata.finalizers ?? [];
  if (object.kind !== 'Namespace') return own;
  return [...own, ...((object as Namespace).spec?.finalizers ?? [])];
}
