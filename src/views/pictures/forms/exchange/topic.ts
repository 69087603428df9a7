/** Decides which objects an exchange is about. */
import type { ApiObject } from '../../../../api/object.ts';
import type { FormContext } from '../../form.ts';

/** Returns a test for the subject's objects, what they own, and all that is in one of its Namespaces. */
export function topicOf({
  objects,
  observer,
  changes,
}: FormContext): (object: ApiObject) => boolean {
  const keyOf = ({ kind, metadata }: ApiObject): string =>
    `${kind}/${metadata.namespace ?? ''}/${metadata.name}`;
  const keys = new Set(objects.map(keyOf));
  const deleted = new Map(changes.deleted.map((object) => [object.metadata.uid, object]));
  const isTopic = (object: ApiObject | undefined, levels: number): boolean =>
    object !== undefined &&
    (keys.has(keyOf(object)) ||
      keys.has(`Namespace//${object.metadata.namespace}`) ||
      (levels > 0 &&
        (object.metadata.ownerReferences ?? []).some(({ uid }) =>
          isTopic(observer.objects.get(uid) ?? deleted.get(uid), levels - 1),
        )));
  return (object) => object.kind !== 'Event' && isTopic(object, 3);
}

/** Whether two objects are the same, one owns the other, or they have the same owner. */
export function areRelated({ metadata: a }: ApiObject, { metadata: b }: ApiObject): boolean {
  const family = new Set([a, ...(a.ownerReferences ?? [])].map(({ uid }) => uid));
  return [b, ...(b.ownerReferences ?? [])].some(({ uid }) => family.has(uid));
}
