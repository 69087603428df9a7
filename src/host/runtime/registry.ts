/** The images that the world's registries and their mirrors serve. */
import { type Image, referenceOf } from './image.ts';
import { officialImages, originsOf, isKnownRegistry, isLikelyTag } from './known-images.ts';
import type { ImageReference } from './reference.ts';
import { addonOfImage, isPossibleRelease } from './addon-releases.ts';

/**
 * Why a registry serves no image. `denied` is Docker Hub's answer for a repository that does not
 * exist. `lacking` means that the real registry may have the image, but Kubarium does not.
 */
export type MissingImage = 'not-found' | 'denied' | 'lacking';

/** Whether 1.0.0 had an image. `node` yields to a stand-in although it existed, because it ran no code. */
const isEarlierImage = ({ yieldsToStandIn, repository }: Image): boolean =>
  !yieldsToStandIn || repository === 'docker.io/library/node';

export interface RegistryOptions {
  /** Builds the stand-in image for a reference, whether or not the learner has asked for one. */
  readonly makeStandIn?: ((reference: ImageReference) => Image) | undefined;
  /** Returns some of the images, which are found without listing all. */
  readonly listCommonImages?: () => readonly Image[];
  readonly serves?: (image: Image) => boolean;
}

export class ImageRegistry {
  readonly makeStandIn: RegistryOptions['makeStandIn'];
  private readonly listImages: () => readonly Image[];
  private readonly listCommonImages: () => readonly Image[];
  private readonly serves: (image: Image) => boolean;
  private index: ReadonlyMap<string, Image> | undefined;
  private subset: ImageRegistry | undefined;

  /** @param listImages called at the first pull that needs it, so that a cluster boots without loading them. */
  constructor(listImages: () => readonly Image[], options: RegistryOptions = {}) {
    this.listImages = listImages;
    this.listCommonImages = options.listCommonImages ?? (() => []);
    this.serves = options.serves ?? (() => true);
    this.makeStandIn = options.makeStandIn;
  }

  private get byReference(): ReadonlyMap<string, Image> {
    return (this.index ??= new Map(
      this.listImages()
        .filter(this.serves)
        .map((image) => [referenceOf(image), image]),
    ));
  }

  /** The registry of histories without the correction `laterImages`. */
  get earlier(): ImageRegistry {
    const { listImages, listCommonImages, makeStandIn } = this;
    const options = { listCommonImages, makeStandIn, serves: isEarlierImage };
    return (this.subset ??= new ImageRegistry(listImages, options));
  }

  /** All images, each once, in the order given. */
  get images(): readonly Image[] {
    return [...this.byReference.values()];
  }

  /** Whether a host is a known registry or mirror. */
  hasHost(host: string): boolean {
    return isKnownRegistry(host) || originsOf(`${host}/x`)[0] !== `${host}/x`;
  }

  /** @param location the host and the path of a repository, which may be on a mirror. */
  find(
    location: string,
    { tag = 'latest', digest }: Partial<Pick<ImageReference, 'tag' | 'digest'>>,
  ): Image | MissingImage {
    const origins = originsOf(location);
    if (digest === undefined) {
      const common = this.listCommonImages().findLast(
        (image) => image.tag === tag && origins.includes(image.repository) && this.serves(image),
      );
      if (common !== undefined) return common;
      const [image] = [location, ...origins].flatMap(
        (origin) => this.byReference.get(`${origin}:${tag}`) ?? [],
      );
      if (image !== undefined) return image;
    }
    const tagged = this.images.filter(({ repository }) => origins.includes(repository));
    const [first] = tagged;
    if (first !== undefined) {
      const isAddon = addonOfImage(location) !== undefined;
      if (digest !== undefined)
        return (
          tagged.find((image) => image.digest === digest) ??
          tagged.find((image) => image.tag === tag)?.withDigest?.(digest, isAddon) ??
          'lacking'
        );
      if (first.missingTags?.includes(tag)) return 'not-found';
      const tags = tagged.map((image) => image.tag);
      const derived = first.deriveTag?.(tag, tagged);
      if (derived !== undefined && this.serves(derived)) return derived;
      if (isAddon && !isPossibleRelease(tag)) return 'not-found';
      return isLikelyTag(first.repository, tag, tags) ? 'lacking' : 'not-found';
    }
    // All official images are known, but any other repository may really exist.
    const [, official] = /^docker\.io\/(?:library\/)?([^/]+)$/.exec(origins[0] ?? '') ?? [];
    if (official === undefined) return 'lacking';
    if (officialImages.has(official) && origins[0]?.includes('/library/') === true)
      return 'lacking';
    return /^([\w-]+\.)?docker\.io\//.test(location) ? 'denied' : 'not-found';
  }
}
