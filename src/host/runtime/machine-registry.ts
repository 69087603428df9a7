/** The registries as one machine sees them: the built-in images, and those that users have described. */
import type { Machine } from '../machine.ts';
import type { Image } from './image.ts';
import { originsOf } from './known-images.ts';
import { publishedOf } from './published.ts';
import type { ImageReference } from './reference.ts';
import { ImageRegistry, type MissingImage } from './registry.ts';
import { describesImage, descriptionPrefix, standInNamed } from './stand-ins.ts';
import { hasCorrection } from '../../lib/corrections.ts';

type Version = Partial<Pick<ImageReference, 'tag' | 'digest'>>;

/** Builds one version of a published description, unless it lacks the tag. */
export type DescribedImageFactory = (description: object, version: Version) => Image | undefined;

export class MachineRegistry extends ImageRegistry {
  private readonly machine: Machine;
  private readonly builtIn: ImageRegistry;
  private readonly build: DescribedImageFactory;

  constructor(machine: Machine, builtIn: ImageRegistry, build: DescribedImageFactory) {
    super(() => [], { makeStandIn: builtIn.makeStandIn });
    this.machine = machine;
    this.builtIn = builtIn;
    this.build = build;
  }

  override get images(): readonly Image[] {
    return this.builtIn.images;
  }

  /** A user's description or stand-in keeps its effect when a later release adds that image. */
  override find(location: string, version: Version): Image | MissingImage {
    const { machine, builtIn } = this;
    for (const repository of [location, ...originsOf(location)]) {
      const description = publishedOf(machine)?.get(descriptionPrefix + repository);
      if (describesImage(description)) return this.build(description, version) ?? 'not-found';
    }
    const served = hasCorrection(machine, 'laterImages') ? builtIn : builtIn.earlier;
    const found = served.find(location, version);
    if (typeof found === 'string' || !found.yieldsToStandIn) return found;
    const hasStandIn = [location, found.repository].some((name) =>
      standInNamed(machine, `${name}:${found.tag}`),
    );
    return hasStandIn ? 'lacking' : found;
  }
}
