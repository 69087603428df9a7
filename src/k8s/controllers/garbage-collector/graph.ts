/**
 * The ownership graph: all objects by UID, and the dependents of each owner. Upstream:
 * pkg/controller/garbagecollector/graph.go, graph_builder.go. An owner that was never seen is
 * simply absent here, where upstream adds a virtual node.
 */
import type { ApiObject, OwnerReference } from '../../../api/object.ts';
import type { Resource } from '../../client/index.ts';

/** An object and its resource. */
export interface GraphNode {
  readonly resource: Resource;
  object: ApiObject;
}

export class OwnershipGraph {
  private readonly byUid = new Map<string, GraphNode>();
  private readonly dependentsOf = new Map<string, Set<string>>();

  get(uid: string): GraphNode | undefined {
    return this.byUid.get(uid);
  }

  /** Returns the owner that a reference names, if it is known and the dependent may have it. */
  ownerOf(dependent: ApiObject, { uid, kind, name }: OwnerReference): GraphNode | undefined {
    const owner = this.byUid.get(uid);
    const isNamed = owner?.resource.kind === kind && owner.object.metadata.name === name;
    return isNamed && !isInOtherNamespace(owner, dependent) ? owner : undefined;
  }

  put(resource: Resource, object: ApiObject): void {
    const { uid } = object.metadata;
    const known = this.byUid.get(uid);
    for (const owner of known?.object.metadata.ownerReferences ?? []) this.unlink(owner.uid, uid);
    for (const owner of object.metadata.ownerReferences ?? []) this.link(owner.uid, uid);
    if (known === undefined) this.byUid.set(uid, { resource, object });
    else known.object = object;
  }

  remove(object: ApiObject): void {
    const { uid } = object.metadata;
    const known = this.byUid.get(uid);
    for (const owner of known?.object.metadata.ownerReferences ?? []) this.unlink(owner.uid, uid);
    this.byUid.delete(uid);
  }

  dependents(uid: string): readonly GraphNode[] {
    const nodes: GraphNode[] = [];
    for (const dependent of this.dependentsOf.get(uid) ?? []) {
      const node = this.byUid.get(dependent);
      if (node !== undefined) nodes.push(node);
    }
    return nodes;
  }

  private link(owner: string, dependent: string): void {
    const known = this.dependentsOf.get(owner);
    if (known === undefined) this.dependentsOf.set(owner, new Set([dependent]));
    else known.add(dependent);
  }

  private unlink(owner: string, dependent: string): void {
    const known = this.dependentsOf.get(owner);
    known?.delete(dependent);
    if (known?.size === 0) this.dependentsOf.delete(owner);
  }
}

/** Whether an owner belongs to a namespace that the dependent is not in, which is not allowed. */
export const isInOtherNamespace = (
  { resource, object }: GraphNode,
  dependent: ApiObject,
): boolean => resource.namespaced && object.metadata.namespace !== dependent.metadata.namespace;

export const foregroundFinalizer = 'foregroundDeletion';
export const orphanFinalizer = 'orphan';

export const isDeleting = ({ metadata }: ApiObject): boolean =>
  metadata.deletionTimestamp !== undefined;

export const hasFinalizer = ({ metadata }: ApiObject, name: string): boolean =>
  metadata.finalizers?.includes(name) ?? false;

/** Whether the object is being deleted in the foreground, and so waits for its dependents. */
export const waitsForDependents = (object: ApiObject): boolean =>
  isDeleting(object) && hasFinalizer(object, foregroundFinalizer);

/** Whether the object blocks the deletion of this owner. */
export const blocksOwnerDeletion = ({ metadata }: ApiObject, ownerUid: string): boolean =>
  metadata.ownerReferences?.some(
    ({ uid, blockOwnerDeletion }) => uid === ownerUid && blockOwnerDeletion === true,
  ) ?? false;

/** The key of the owner that a reference names. */
export const ownerKey = (
  { name }: OwnerReference,
  dependent: ApiObject,
  isNamespaced: boolean,
): string => (isNamespaced ? `${dependent.metadata.namespace}/${name}` : name);
