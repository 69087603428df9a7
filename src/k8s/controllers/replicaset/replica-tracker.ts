/**
 * Counts the Pods of a large ReplicaSet that are as they should be, so that a change of one Pod
 * does not cost a pass over all of them.
 */
import { isPodActive, isPodFinished } from '../../../api/kinds/pod/queries.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../client/index.ts';
import type { ChangeReader } from '../../client/store.ts';
import { isControlledBy } from '../owner.ts';

/** The Pods that a reconcile must look at, and the number of the others. */
export interface OpenPods {
  readonly pods: readonly Pod[];
  /** The number of further Pods, which match the selector and the template, and are available. */
  readonly settled: number;
}

export class ReplicaTracker {
  private readonly view: ReconcileView;
  private readonly set: ApiObject;
  private readonly isSettled: (pod: Pod) => boolean;
  private readonly podChanges: ChangeReader<Pod>;
  private readonly open = new Set<string>();
  private readonly settled = new Set<string>();

  /** @param isSettled once true for a version of a Pod, it must stay true. */
  constructor(view: ReconcileView, set: ApiObject, isSettled: (pod: Pod) => boolean) {
    this.view = view;
    this.set = set;
    this.isSettled = isSettled;
    this.podChanges = view.of('Pod').follow();
  }

  update(): OpenPods {
    const { view, set, open, settled } = this;
    const changed = this.podChanges();
    if (changed === undefined) settled.clear();
    for (const pod of changed ?? view.ownedBy(set, 'Pod')) {
      if (isControlledBy(pod, set)) open.add(keyOf(pod));
    }
    for (const key of open) {
      const pod = view.get('Pod', key);
      settled.delete(key);
      if (pod === undefined || !isControlledBy(pod, set) || isPodFinished(pod)) open.delete(key);
      else if (isPodActive(pod) && this.isSettled(pod)) {
        open.delete(key);
        settled.add(key);
      }
    }
    return { pods: view.of('Pod').inOrder(open), settled: settled.size };
  }
}
