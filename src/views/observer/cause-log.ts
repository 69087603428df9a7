/** The recent writes to each object, with their writers and reasons. */
import type { ApiObject } from '../../api/object.ts';
import type { Reason } from '../../k8s/client/reason.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ChangeCause } from '../views.ts';
import type { Attribution } from './actors.ts';

/** How many causes are remembered for each object. */
const maxCauses = 60;
/** The number of deleted objects whose causes are kept. The oldest are dropped. */
const maxDeleted = 1_000;

export class CauseLog {
  private readonly byUid = new Map<string, ChangeCause[]>();
  /** Uids of deleted objects whose causes are still kept. */
  private readonly deleted: string[] = [];

  /** The number of objects that have causes. */
  get size(): number {
    return this.byUid.size;
  }

  /** Returns an object's causes, oldest first. */
  get(uid: string): readonly ChangeCause[] | undefined {
    return this.byUid.get(uid);
  }

  /** @param fields the `write` record. */
  record(at: Ms, fields: Readonly<Record<string, unknown>>, attribution?: Attribution): void {
    const object = fields['object'] as ApiObject;
    if (object.kind === 'Lease' || object.kind === 'Event') return;
    const { uid } = object.metadata;
    const causes = this.byUid.get(uid) ?? [];
    this.byUid.set(uid, causes);
    const because = fields['because'] as Reason | undefined;
    // The inspector shows the latest report itself.
    if (because?.[0] === 'the autoscaler reports its decisions' && causes.length > 0) return;
    causes.push({
      at,
      by: String(fields['user'] ?? ''),
      what: String(fields['verb'] ?? ''),
      because,
      ...attribution,
    });
    if (causes.length > maxCauses) causes.splice(1, 1);
  }

  /** Drops all writes so far, except the one that created each object. */
  conceal(): void {
    for (const causes of this.byUid.values()) causes.length = 1;
  }

  /** Notes that an object was deleted, and drops the causes of the oldest deleted one. */
  forgetLater(uid: string, existing: ReadonlyMap<string, ApiObject>): void {
    this.deleted.push(uid);
    if (this.deleted.length <= maxDeleted) return;
    const oldest = this.deleted.shift() as string;
    if (!existing.has(oldest)) this.byUid.delete(oldest);
  }
}
