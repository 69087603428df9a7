/**
 * Creates and deletes Pods for a controller, with their Events. Upstream:
 * pkg/controller/controller_utils.go (RealPodControl).
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { Pod, PodTemplateSpec } from '../../api/types.gen.ts';
import { type ApiWrite, type WriteFailure, type Reason, objectEvent } from '../client/index.ts';
import { controllerReference } from './owner.ts';

const podEvents = {
  created: (owner: ApiObject, name: string) =>
    objectEvent(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${name}`),
  notCreated: (owner: ApiObject, { message }: WriteFailure) =>
    objectEvent(owner, 'Warning', 'FailedCreate', `Error creating: ${message}`),
  deleted: (owner: ApiObject, name: string) =>
    objectEvent(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`),
  notDeleted: (owner: ApiObject, { message }: WriteFailure) =>
    objectEvent(owner, 'Warning', 'FailedDelete', `Error deleting: ${message}`),
};

/** Builds a Pod from a template. The server appends five characters to `generateName`. */
export function podFromTemplate(owner: ApiObject, template: PodTemplateSpec | undefined): object {
  const { labels, annotations, finalizers } = template?.metadata ?? {};
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${owner.metadata.name}-`,
      ...(labels === undefined ? {} : { labels }),
      ...(annotations === undefined ? {} : { annotations }),
      ...(finalizers === undefined ? {} : { finalizers }),
      ownerReferences: [controllerReference(owner)],
    },
    spec: template?.spec ?? { containers: [] },
  };
}

/** Returns a write that creates a Pod. `body` comes from `podFromTemplate`. */
export const createPod = (owner: ApiObject, body: object, because: Reason): ApiWrite => ({
  verb: 'create',
  kind: 'Pod',
  key: `${owner.metadata.namespace}/`,
  body,
  isBatched: true,
  because,
  done: (pod) => podEvents.created(owner, pod.metadata.name),
  failed: (failure) => podEvents.notCreated(owner, failure),
});

/** Returns a write that deletes a Pod. It also succeeds if the Pod is already gone. */
export const deletePod = (owner: ApiObject, pod: Pod, because: Reason): ApiWrite => ({
  verb: 'delete',
  kind: 'Pod',
  key: keyOf(pod),
  isBatched: true,
  accepts: [404],
  because,
  done: () => podEvents.deleted(owner, pod.metadata.name),
  failed: (failure) => podEvents.notDeleted(owner, failure),
});
