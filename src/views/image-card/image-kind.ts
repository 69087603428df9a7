/** Decides whether an image is a stand-in, a described image or a program of Kubarium. */
import type { ApiObject } from '../../api/object.ts';
import type { Machine } from '../../host/index.ts';
import { classifyImage } from '../../host/runtime/classify-image.ts';
import { findPublicImage } from '../../host/runtime/distribution/hub.ts';
import type { Image } from '../../host/runtime/image.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import {
  fullNameOf,
  type ImageReference,
  normalizeReference,
  parseReference,
} from '../../host/runtime/reference.ts';
import {
  describesImage,
  descriptionPrefix,
  standInOptionsOf,
} from '../../host/runtime/stand-ins.ts';
import type { Description } from '../../images/described/description.ts';
import { findEngine } from '../../programs/docker/engine/engine.ts';
import { builtInDescriptions } from '../../programs/standin/descriptions.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { machineOfTerminal } from '../queries/complete.ts';
import type { ImageKind } from './card-data.ts';
import { imagesOf } from './workloads.ts';

export const laptopOf = ({ machines, definition }: ObservedWorld): Machine | undefined =>
  machines.get(machineOfTerminal(definition.machines, ''));

export const usersDescriptionOf = (laptop: Machine, repository: string): Description | undefined =>
  publishedOf(laptop)?.get(descriptionPrefix + repository) as Description | undefined;

/** Returns the image of a name: one that was built on the laptop, or else the registry's. */
export function findImage(laptop: Machine, reference: ImageReference): Image | undefined {
  const name = fullNameOf(reference);
  const built = [findEngine(laptop, 'docker'), findEngine(laptop, 'podman', 'learner')]
    .flatMap((engine) => engine?.images.all ?? [])
    .find(
      ({ image, names }) =>
        (image.built ?? image.standInFor) !== undefined &&
        [...names].some((one) =>
          [one, normalizeReference(one.replace(/^localhost\//, ''))].includes(name),
        ),
    );
  const registry = publishedOf(laptop)?.registry;
  const found =
    built?.image ??
    (registry && findPublicImage({ machine: laptop, registry }, reference.repository, reference));
  return typeof found === 'string' ? undefined : found;
}

export function kindOf(
  world: ObservedWorld,
  laptop: Machine,
  reference: ImageReference,
): ImageKind {
  const name = fullNameOf(reference);
  const options = standInOptionsOf(laptop, name);
  // Saving a stand-in's description would replace this one, whatever runs now.
  if (describesImage(usersDescriptionOf(laptop, reference.repository))) return 'described';
  const image = findImage(laptop, reference);
  const hasReported = [...world.observer.cluster.assumptions.values()].some((all) =>
    all.some((one) => normalizeReference(one.image) === name),
  );
  if (hasReported || image?.standInFor !== undefined) return 'stand-in';
  if (options !== undefined && (options.replacesImage || image === undefined)) return 'stand-in';
  if (image !== undefined)
    return builtInDescriptions().has(reference.repository) ? 'described' : 'program';
  const found = classifyImage(laptop, reference);
  return found === 'misspelt' ? 'misspelt' : found === 'local' ? 'program' : 'missing';
}

/** Returns the images of Pods or workloads that are stand-ins, or that the user has described. */
export function assumedImagesOf(world: ObservedWorld, objects: readonly ApiObject[]): string[] {
  const laptop = laptopOf(world);
  return [...new Set(objects.flatMap(imagesOf))].filter((image) => {
    const reference = parseReference(image);
    if (laptop === undefined || typeof reference === 'string') return false;
    const kind = kindOf(world, laptop, reference);
    return (
      kind === 'stand-in' ||
      (kind === 'described' && usersDescriptionOf(laptop, reference.repository) !== undefined)
    );
  });
}
