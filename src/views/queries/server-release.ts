import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { findRelease, releases } from '../../lib/kubernetes/releases.ts';

/** Returns the release of the newest API server among a cluster's objects, by its Pod's image. */
export function serverReleaseOf(objects: Iterable<ApiObject>): string | undefined {
  const found = new Set<string | undefined>();
  for (const object of objects) {
    if (object.kind !== 'Pod' || object.metadata.labels?.['component'] !== 'kube-apiserver')
      continue;
    found.add(findRelease((object as Pod).spec.containers[0]?.image?.split(':').at(-1) ?? ''));
  }
  return releases.findLast((release) => found.has(release));
}
