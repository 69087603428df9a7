/** Tracks the objects of a lesson that the learner has deleted and not created again. */
import { isLearnerUser } from '../../lib/learner-user.ts';
import type { WriteRecord } from '../../trace/records.ts';
import type { DeletedObject } from './lesson-view.ts';

/** Limits the size of the view after `kubectl delete --all`. */
const maxObjects = 50;

export class DeletedObjects {
  private readonly deleted = new Map<string, DeletedObject>();
  /** The objects that were created in the current step. They count once it is solved. */
  private readonly created = new Set<string>();

  get all(): readonly DeletedObject[] {
    return [...this.deleted.values()];
  }

  beginStep(): void {
    this.created.clear();
  }

  clear(): void {
    this.deleted.clear();
  }

  /**
   * Returns whether the list changed.
   * @param step the current step; undefined during a setup.
   */
  handleWrite(
    { verb, user, object }: WriteRecord,
    step: string | undefined,
    isSolved: boolean,
  ): boolean {
    const { kind, metadata } = object;
    const { name, namespace, ownerReferences, deletionTimestamp } = metadata;
    if (kind === 'Event' || kind === 'Lease') return false;
    const key = `${kind}/${namespace}/${name}`;
    if (verb === 'create') {
      if (this.deleted.delete(key)) return true;
      if (!ownerReferences?.length) this.created.add(key);
      return false;
    }
    if (verb !== 'delete' && deletionTimestamp === undefined) return false;
    if (step === undefined || ownerReferences?.length || !isLearnerUser(user)) return false;
    if ((this.created.has(key) && !isSolved) || this.deleted.size >= maxObjects) return false;
    if (!this.deleted.has(key)) this.deleted.set(key, { kind, name, step });
    return true;
  }
}
