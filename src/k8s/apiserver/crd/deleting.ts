/**
 * Deleting a definition first only marks it, because its resources must be deleted before it.
 * Follows apiextensions-apiserver pkg/registry/customresourcedefinition/etcd.go (Delete).
 */
import type { ApiObject } from '../../../api/object.ts';
import type { CustomResourceDefinition } from '../../../api/types.gen.ts';
import { cleanupFinalizer, terminating, withConditions } from './conditions.ts';

/** Returns the finalizers for a deletion. A definition gets the cleanup finalizer. */
export const withCleanup = (
  { kind, metadata }: ApiObject,
  finalizers: readonly string[],
): readonly string[] =>
  kind !== 'CustomResourceDefinition' ||
  metadata.deletionTimestamp !== undefined ||
  finalizers.includes(cleanupFinalizer)
    ? finalizers
    : [...finalizers, cleanupFinalizer];

const pending = terminating(
  'True',
  'InstanceDeletionPending',
  'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
);

/** Sets the Terminating condition if the object is a definition. */
export const asTerminating = (object: ApiObject, time: string): ApiObject =>
  object.kind === 'CustomResourceDefinition'
    ? (withConditions(object as CustomResourceDefinition, [pending], time) as ApiObject)
    : object;
