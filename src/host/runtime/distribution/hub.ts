/**
 * The accounts and images that users have added to Docker Hub.
 *
 * Simplified (Container images): Docker Hub accepts any user name with any password, and every
 * repository on it is public. Other registries on the internet accept no pushes.
 */
import type { Machine } from '../../machine.ts';
import { builtImageOf } from '../built-image.ts';
import type { Image } from '../image.ts';
import type { BuiltImage } from '../image-data.ts';
import { layersOf } from '../image-history.ts';
import { originsOf } from '../known-images.ts';
import { isDescribedAsMissing } from '../described-options.ts';
import { publishedOf } from '../published.ts';
import type { ImageReference } from '../reference.ts';
import type { ImageRegistry, MissingImage } from '../registry.ts';
import { imageOfData, withManifestDigest } from './decode.ts';

export const hubHost = 'registry-1.docker.io';

/** The keys are `hub-account/USER`, `hub-tag/REPOSITORY:TAG` and `hub-image/REPOSITORY@DIGEST`. */
const accountPrefix = 'hub-account/';
const tagPrefix = 'hub-tag/';
const imagePrefix = 'hub-image/';

interface PushedImage {
  readonly built: BuiltImage;
  /** The digests of all its layers. */
  readonly layers: readonly string[];
}

/** Returns the account that owns a repository on Docker Hub. */
export const ownerOf = (repository: string): string | undefined =>
  /^docker\.io\/([^/]+)\/[^/]+$/.exec(repository)?.[1];

/** Whether a user can have this name. The owners of built-in images have theirs already. */
export function isAvailableAccount(machine: Machine, name: string): boolean {
  const images = publishedOf(machine)?.registry.images ?? [];
  return (
    /^[a-z0-9][a-z0-9_-]{1,29}$/.test(name) &&
    !images.some(({ repository }) => ownerOf(repository) === name)
  );
}

export function addAccount(machine: Machine, name: string): void {
  const published = publishedOf(machine);
  if (published?.get(accountPrefix + name) === undefined)
    published?.publish(accountPrefix + name, true);
}

/** Returns the repository at a location, which may be on a mirror, if a user's account owns it. */
export function userRepositoryAt(machine: Machine, location: string): string | undefined {
  const published = publishedOf(machine);
  if (published === undefined || published.list(accountPrefix).length === 0) return undefined;
  const [repository = ''] = originsOf(location);
  return published.get(accountPrefix + ownerOf(repository)) === true ? repository : undefined;
}

/** Returns the tags that were pushed to a repository, sorted. */
const pushedTagsOf = (machine: Machine, repository: string): readonly string[] =>
  (publishedOf(machine)?.list(`${tagPrefix}${repository}:`) ?? []).map(([tag]) => tag);

/** Returns an image of a user's repository, without a name, or why there is none. */
function findPushedImage(
  machine: Machine,
  repository: string,
  { tag = 'latest', digest }: ImageReference,
): Image | 'denied' | 'not-found' {
  const published = publishedOf(machine);
  if (published === undefined || pushedTagsOf(machine, repository).length === 0) return 'denied';
  const wanted = digest ?? String(published.get(`${tagPrefix}${repository}:${tag}`));
  const pushed = published.get(`${imagePrefix}${repository}@${wanted}`) as PushedImage | undefined;
  if (pushed === undefined) return 'not-found';
  return withManifestDigest(imageOfData(pushed.built, published.registry), wanted);
}

/** Returns the pushed or built-in image that a registry on the internet has at a location. */
export function findPublicImage(
  { machine, registry }: { readonly machine: Machine; readonly registry: ImageRegistry },
  location: string,
  reference: ImageReference,
): Image | MissingImage {
  const owned = userRepositoryAt(machine, location);
  if (owned !== undefined) return findPushedImage(machine, owned, reference);
  return isDescribedAsMissing(machine, reference) ? 'not-found' : registry.find(location, reference);
}

/** Returns the users' repositories that have a layer. */
export const repositoriesWith = (machine: Machine, digest: string): readonly string[] =>
  (publishedOf(machine)?.list(imagePrefix) ?? [])
    .filter(([, pushed]) => (pushed as PushedImage).layers.includes(digest))
    .map(([name]) => name.replace(/@.*/, ''));

/** Stores an image under a tag and under the digest of its manifest. */
export function publishImage(
  machine: Machine,
  { repository, tag = 'latest' }: ImageReference,
  image: Image,
  manifestDigest: string,
): void {
  const layers = layersOf(image).map(({ digest }) => digest);
  const pushed: PushedImage = { built: builtImageOf(image), layers };
  addAccount(machine, ownerOf(repository) ?? '');
  publishedOf(machine)?.publish(`${imagePrefix}${repository}@${manifestDigest}`, pushed);
  publishedOf(machine)?.publish(`${tagPrefix}${repository}:${tag}`, manifestDigest);
}
