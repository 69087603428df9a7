/** The stand-in image, which takes the name of an image that cannot be pulled. */
import { type Program, endOnSignal } from '../../host/index.ts';
import type { Image } from '../../host/runtime/index.ts';
import { type ImageReference, fullNameOf } from '../../host/runtime/reference.ts';
import { type ImagePrograms, imagesOf } from '../define-image.ts';

const standInProgram: Program = {
  name: 'stand-in',
  start: (process) => ({ signal: endOnSignal(process) }),
};

/** Builds the stand-in for a reference. One with a digest gets that digest, and no tag. */
export function standInImage(reference: ImageReference, shared: ImagePrograms): Image {
  const { repository, digest } = reference;
  const tag = digest === undefined ? (reference.tag ?? 'latest') : '<none>';
  const [image] = imagesOf(
    {
      repository,
      tags: { [tag]: {} },
      sizeBytes: 1_000_000,
      userLand: 'alpine-curl',
      command: ['/stand-in'],
      programs: { '/stand-in': standInProgram },
    },
    shared,
  );
  return Object.create(image as Image, {
    standInFor: { value: fullNameOf(reference) },
    ...(digest === undefined ? {} : { digest: { value: digest } }),
  }) as Image;
}
