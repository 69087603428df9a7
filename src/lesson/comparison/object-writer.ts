/** Makes and undoes edits in a copy of a cluster, through its API server. */
import type { ApiObject } from '../../api/object.ts';
import type { Service } from '../../api/types.gen.ts';
import { adminRequests } from '../check/admin-requests.ts';
import type { Learner } from '../check/learner.ts';
import { requestBody } from '../check/snapshot.ts';
import { fieldChanges } from '../goals/functions/changed-fields.ts';
import { withEdit } from './field-edits.ts';
import type { ObjectEdit } from './object-edits.ts';

const requestMs = 1_000;
/** The time for a namespace or a Pod to go. */
const deletionMs = 20_000;

export class ObjectWriter {
  /** The edits of fields that could be made only by creating their object again. */
  readonly recreated = new Set<ObjectEdit>();
  private readonly copy: Learner;

  constructor(copy: Learner) {
    this.copy = copy;
  }

  make(change: ObjectEdit): void {
    const current = this.find(change);
    if (change.is === 'missing') this.create(change, withoutAllocations(change.object));
    else if (change.is !== 'field') this.delete(change);
    else if (current && !this.update(change, withEdit(current, change.edit)))
      this.recreated.add(change);
  }

  /** Restores the object as it was before all edits. */
  undo(change: ObjectEdit): void {
    if (change.is === 'missing') this.delete(change);
    else if (this.find(change)) this.update(change, change.object);
    else this.create(change, change.object);
  }

  private find({ object: { kind, metadata }, cluster }: ObjectEdit): ApiObject | undefined {
    return this.copy.state.forCluster(cluster).find(kind, metadata.name, metadata.namespace);
  }

  /** Returns false if the object had to be created again. */
  private update(change: ObjectEdit, wanted: ApiObject): boolean {
    const before = this.find(change) ?? wanted;
    if (fieldChanges(before, wanted).length === 0) return true;
    if (this.send('PUT', change, wanted) || /^(Node|Namespace)$/.test(wanted.kind)) return true;
    this.delete(change);
    this.create(change, wanted);
    return false;
  }

  private create(change: ObjectEdit, object: ApiObject): void {
    this.send('POST', change, object);
  }

  private delete(change: ObjectEdit): void {
    adminRequests(this.copy, change.cluster)('DELETE', change.object, { gracePeriodSeconds: 1 });
    this.copy.until(() => this.find(change) === undefined, deletionMs);
  }

  /** Returns whether the object was written. */
  private send(method: string, change: ObjectEdit, object: ApiObject): boolean {
    const before = this.find(change);
    adminRequests(this.copy, change.cluster)(method, object, requestBody(object));
    return this.copy.until(() => {
      const now = this.find(change);
      return now !== undefined && (before === undefined || fieldChanges(before, now).length > 0);
    }, requestMs);
  }
}

/** Leaves out the addresses, nodes and volumes that the other cluster chose. */
function withoutAllocations(object: ApiObject): ApiObject {
  const allocated: Readonly<Record<string, readonly string[]>> = {
    Service: (object as Service).spec?.clusterIP === 'None' ? [] : ['clusterIP', 'clusterIPs'],
    Pod: ['nodeName'],
    PersistentVolume: ['claimRef'],
    PersistentVolumeClaim: ['volumeName'],
  };
  const { annotations: _, ...metadata } = object.metadata;
  const { spec } = object as { spec?: object };
  const fields = Object.hasOwn(allocated, object.kind) ? allocated[object.kind] : undefined;
  if (fields === undefined || spec === undefined) return object;
  const kept = Object.entries(spec).filter(([field]) => !fields.includes(field));
  return { ...object, metadata, spec: Object.fromEntries(kept) } as ApiObject;
}
