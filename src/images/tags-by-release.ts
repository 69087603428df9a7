import type { Image } from '../host/runtime/index.ts';
import { releaseHas } from '../lib/kubernetes/differences.ts';
import { type ImageDefinition, type ImagePrograms, imagesOf } from './define-image.ts';

/**
 * Returns a function that lists every tag of these images in a world of some release. Of two images
 * with one name, a registry serves the last.
 *
 * Simplified (Container images): Tags such as `latest` and `8` name the versions of August 2026. In a
 * world of the oldest release of Kubernetes, they name those of mid-2025.
 */
export function imagesByRelease(
  definitions: readonly ImageDefinition[],
  shared: ImagePrograms,
): (release: string) => Image[] {
  const first = definitions.flatMap((one) => imagesOf(one, shared));
  const later = definitions.flatMap((one) =>
    imagesOf({ ...one, tags: one.laterTags?.() ?? {} }, shared),
  );
  return (release) =>
    releaseHas(release, 'movedImageTags') ? [...first, ...later] : [...later, ...first];
}
