import type { ObservedWorld } from '../observed-world.ts';
import { closeUpOf } from './close-up.ts';
import { detachedPicture } from './detached-picture.ts';
import type { PictureRequest, PictureView } from './picture-view.ts';
import { pictureOfStep } from './step-picture.ts';

/** Builds the picture of the lesson's step, or the close-up of one object. */
export async function queryPicture(
  world: ObservedWorld,
  request: PictureRequest,
): Promise<PictureView | undefined> {
  if (world.lesson?.isCausingIncident) return undefined;
  if (request.subject) return detachedPicture(request.subject, world);
  return request.of === undefined
    ? pictureOfStep(world, request)
    : closeUpOf(request.of, world, request);
}
