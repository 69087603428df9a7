/** Decides whether a missing image is Kubarium's limit, or a mistake that a real cluster shows too. */
import { nearMiss } from '../../lib/near-miss.ts';
import { hasSwappedLetters, isTypoOf } from '../../lib/suggestions.ts';
import type { Machine } from '../machine.ts';
import { readHosts } from '../net/hosts-file.ts';
import { findPublicImage, userRepositoryAt } from './distribution/hub.ts';
import { officialImages, originsOf, popularRepositories } from './known-images.ts';
import { publishedOf } from './published.ts';
import { type ImageReference, familiarName, fullNameOf, normalizeReference } from './reference.ts';
import type { ImageRegistry } from './registry.ts';
import { addonOfImage } from './addon-releases.ts';

export type ImageClass =
  /** A registry on the internet serves it. */
  | 'available'
  /** The real registry may have it. Only such an image is offered a stand-in, or gets one by itself. */
  | 'lacking'
  /** A release of a simulated add-on that Kubarium lacks. A stand-in cannot do its work. */
  | 'addon'
  /** The name is a near miss of a well-known one, or the tag is known not to exist. */
  | 'misspelt'
  /** The learner has built or tagged it, and can push it. */
  | 'local'
  /** Only the learner can supply it: `myapp`, or an image in their own account or registry. */
  | 'private';

/** The start of the published key for a name that a learner has given to an image. */
export const localImagePrefix = 'local-image/';

/** Tells all machines the full names that a build or `tag` has given to an image. */
export function publishLocalNames(machine: Machine, names: readonly string[]): void {
  const published = publishedOf(machine);
  for (const name of names) {
    // Podman adds this host to a name that a manifest has without it.
    const key = localImagePrefix + normalizeReference(name.replace(/^localhost\//, ''));
    if (published?.get(key) === undefined) published?.publish(key, true);
  }
}

export function classifyImage(machine: Machine, reference: ImageReference): ImageClass {
  const published = publishedOf(machine);
  if (published === undefined) return 'private';
  const { registry } = published;
  const { repository, domain } = reference;
  const found = findPublicImage({ machine, registry }, repository, reference);
  if (typeof found !== 'string') return 'available';
  if (published.get(localImagePrefix + fullNameOf(reference)) === true) return 'local';
  if (userRepositoryAt(machine, repository) !== undefined) return 'private';
  if (found === 'not-found') return 'misspelt';
  if (found === 'denied') return isNearOfficial(familiarName(repository)) ? 'misspelt' : 'private';
  if (!registry.hasHost(domain) && isPrivateHost(machine, domain)) return 'private';
  if (isNearBuiltIn(registry, reference)) return 'misspelt';
  return addonOfImage(repository) ? 'addon' : 'lacking';
}

const isNearOfficial = (name: string): boolean =>
  officialImages.has(name.replace(/[-_.\d]+$/, '')) || nearMiss(name, officialImages) !== undefined;

/** Whether a registry's host has a port, is an address, or has a name that the internet lacks. */
const isPrivateHost = ({ files }: Machine, host: string): boolean =>
  /^[^.]*$|:(?!443$)|\.(\d+|local|localhost|internal|invalid|lan|svc|test)$/.test(host) ||
  readHosts(files).some(({ names }) => names.includes(host));

function isNearBuiltIn(registry: ImageRegistry, reference: ImageReference): boolean {
  const { repository, domain, tag = 'latest', digest } = reference;
  const { images } = registry;
  const origins = originsOf(repository);
  const tags = images.flatMap((image) => (origins.includes(image.repository) ? image.tag : []));
  if (digest === undefined && [...tags, 'latest'].some((known) => isMisspeltTag(tag, known)))
    return true;
  const [origin = repository] = origins;
  if (tags.length > 0 || officialImages.has(familiarName(origin))) return false;
  if (popularRepositories.includes(origin)) return false;
  const baseName = origin.replace(/.*\//, '');
  return [...new Set(images.map((image) => image.repository)), ...popularRepositories].some(
    (known) =>
      isMisspelling(origin, known) ||
      hasSwappedLetters(baseName, familiarName(known)) ||
      (!registry.hasHost(domain) && isMisspelling(domain, known.replace(/\/.*/, ''))),
  );
}

const isMisspeltTag = (tag: string, known: string): boolean =>
  tag === `v${known}` ||
  known === `v${tag}` ||
  (/[a-z]{4}/.test(known) && isMisspelling(tag, known));

/**
 * Whether a name is one slip away from another. Real siblings differ in a number, as `ch03` and
 * `ch04` do, or in one letter of an abbreviation, as `cni` and `csi` do.
 */
function isMisspelling(name: string, known: string): boolean {
  if (Math.abs(name.length - known.length) > 1 || !isTypoOf(name, known)) return false;
  if (name.replaceAll(/\d/g, '') === known.replaceAll(/\d/g, '')) return false;
  if (name.length !== known.length || hasSwappedLetters(name, known)) return true;
  const longWordsOf = (text: string): string => text.replaceAll(/\b[a-z\d]{1,3}\b/g, '');
  return longWordsOf(name) !== longWordsOf(known);
}
