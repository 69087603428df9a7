import { type LivenessInvariant, nameOf } from './invariant.ts';

/** The garbage collector deletes an object whose owners are all gone. */
export const ownersExist: LivenessInvariant = {
  holds: 'settles',
  name: 'owner references point to existing objects',
  withinMs: 60_000,
  check(view) {
    const wrong: string[] = [];
    for (const object of view.objects.values()) {
      const { ownerReferences = [], deletionTimestamp } = object.metadata;
      if (ownerReferences.length === 0 || deletionTimestamp !== undefined) continue;
      if (ownerReferences.some(({ uid }) => view.objects.has(uid))) continue;
      wrong.push(`${nameOf(object)} has no existing owner`);
    }
    return wrong;
  },
};

/** No object outlives its namespace. */
export const namespacesExist: LivenessInvariant = {
  holds: 'settles',
  name: 'namespaces of objects exist',
  withinMs: 60_000,
  check(view) {
    const names = new Set([...view.of('Namespace').values()].map(({ metadata }) => metadata.name));
    const wrong: string[] = [];
    for (const object of view.objects.values()) {
      const { namespace } = object.metadata;
      // Events about a namespace's deletion remain for an hour, as in a real cluster.
      if (namespace === undefined || object.kind === 'Event' || names.has(namespace)) continue;
      wrong.push(`${nameOf(object)} is in a namespace that does not exist`);
    }
    return wrong;
  },
};
