/**
 * The stand-in image, which takes the name of an image that cannot be pulled.
 *
 * Simplified (Container images): `standin IMAGE` replaces an image that Kubarium does not have. A
 * stand-in runs the manifest's shell commands, and treats each program that it lacks as successful.
 * In place of the application, it answers HTTP requests on any port with a page about itself.
 */
import { executable } from '../../host/index.ts';
import { type Image, noTag } from '../../host/runtime/image.ts';
import { type ImageReference, fullNameOf } from '../../host/runtime/reference.ts';
import { standInPath } from '../../host/runtime/stand-ins.ts';
import { type ImagePrograms, imagesOf } from '../define-image.ts';
import { standInProgram } from './program.ts';
import { idleMemoryBytes } from '../../host/runtime/stand-in/run.ts';

/** Builds the stand-in for a reference. One with a digest gets that digest, and no tag. */
export function standInImage(reference: ImageReference, shared: ImagePrograms): Image {
  const { repository, digest } = reference;
  const tag = digest === undefined ? (reference.tag ?? 'latest') : noTag;
  const [image] = imagesOf(
    {
      repository,
      tags: { [tag]: {} },
      sizeBytes: 1_000_000,
      memoryBytes: idleMemoryBytes,
      userLand: 'alpine-curl',
      command: [standInPath],
      files: { [standInPath]: executable(standInProgram.name) },
      programs: { [standInPath]: standInProgram },
    },
    shared,
  );
  return Object.create(image as Image, {
    standInFor: { value: fullNameOf(reference) },
    ...(digest === undefined ? {} : { digest: { value: digest } }),
  }) as Image;
}
