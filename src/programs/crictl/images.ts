/** The images of the runtime, as the CRI lists them. */
import { type ContainerRuntime, type Image, normalizeReference } from '../../host/runtime/index.ts';

/** One image with all its names. */
export interface CriImage {
  readonly image: Image;
  readonly repoTags: readonly string[];
  readonly repoDigests: readonly string[];
  /** Whether it is the sandbox image, which is never pruned. */
  readonly isPinned: boolean;
}

export function criImageOf(runtime: ContainerRuntime, image: Image): CriImage {
  const names = runtime.images
    .namesOf(image)
    .flatMap((name) => (name === image.digest ? [] : (normalizeReference(name) ?? [])));
  return {
    image,
    repoTags: names.filter((name) => !name.includes('@')),
    repoDigests: names.filter((name) => name.includes('@')),
    isPinned: runtime.findImage(runtime.sandboxImage)?.digest === image.digest,
  };
}

export function listImages(runtime: ContainerRuntime): readonly CriImage[] {
  const byDigest = new Map(runtime.localImages.map((image) => [image.digest, image]));
  return [...byDigest.values()].map((image) => criImageOf(runtime, image));
}

/** Looks up an image by a name, or by its id or a prefix of it. */
export const findImage = (runtime: ContainerRuntime, name: string): Image | undefined =>
  runtime.findImage(name) ?? runtime.findImageByDigest(name);

/** Returns the CRI's description of an image. */
export const imageStatus = ({ image, repoTags, repoDigests, isPinned }: CriImage) => ({
  id: image.digest,
  pinned: isPinned,
  repoDigests,
  repoTags,
  size: String(Math.round(image.sizeBytes)),
  username: /^\d/.test(image.user) ? '' : image.user,
});
