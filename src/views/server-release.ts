/** Finds which release of Kubernetes an observed cluster runs. */
import type { ApiObject } from '../api/object.ts';
import type { Pod } from '../api/types.gen.ts';
import { baseRelease, findRelease } from '../lib/kubernetes/releases.ts';

/** Returns the release in the image of the first API server's Pod, which follows upgrades. */
export function serverRelease(objects: Iterable<ApiObject>): string {
  for (const object of objects) {
    if (object.kind !== 'Pod' || object.metadata.labels?.['component'] !== 'kube-apiserver')
      continue;
    const release = findRelease((object as Pod).spec.containers[0]?.image?.split(':').at(-1) ?? '');
    if (release !== undefined) return release;
  }
  return baseRelease;
}
