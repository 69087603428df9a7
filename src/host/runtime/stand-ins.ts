/** Stand-ins: images that the learner has asked to replace those that cannot be pulled. */
import type { Machine } from '../machine.ts';
import { showNote } from '../not-simulated.ts';
import { classifyImage, localImagePrefix } from './classify-image.ts';
import type { Image } from './image.ts';
import type { ImageStore } from './image-store.ts';
import { publishedOf } from './published.ts';
import {
  type ImageReference,
  familiarName,
  fullNameOf,
  normalizeReference,
  parseReference,
} from './reference.ts';

/** How the containers of a stand-in behave. Without any field, they are healthy. */
export interface StandInOptions {
  /** The time from a container's start to its exit with code 1, in ms. */
  readonly crashAfterMs?: number;
  /** The time from a container's start until it listens and passes its probes, in ms. */
  readonly startDelayMs?: number;
  readonly isNotReady?: boolean;
  readonly memoryBytes?: number;
  /** TCP ports to listen on, besides those that the container declares. */
  readonly ports?: readonly number[];
  /** Whether Pods get the stand-in although the registry has the image. */
  readonly replacesImage?: boolean;
  /** Set for a controller that got its stand-in by itself: the keys of the downloads that name it. */
  readonly downloads?: readonly string[];
}

/**
 * The start of a stand-in's key among the published data. Its name follows: an image's full name,
 * the result of `allTagsOf`, or `anyImage`.
 */
export const standInPrefix = 'stand-in/';

/** The start of the key for a user's image description. Its repository follows. */
export const descriptionPrefix = 'description/';

/** The name of the stand-in for every image that Kubarium lacks. */
export const anyImage = '*';

/** Returns the name of the stand-in for all missing tags and digests of a repository. */
export const allTagsOf = ({ repository }: ImageReference): string => `${repository}:*`;

export const maxStandIns = 500;

/** Returns the options of the stand-in with exactly this name. */
export const standInNamed = (machine: Machine, name: string): StandInOptions | undefined =>
  publishedOf(machine)?.get(standInPrefix + name) as StandInOptions | undefined;

/** Returns the names of the stand-ins that may cover an image, the most specific first. */
const candidatesFor = (reference: ImageReference): readonly string[] => [
  fullNameOf(reference),
  allTagsOf(reference),
  anyImage,
];

/** Returns the name of the stand-in that covers an image. Only its own covers a mistake. */
function coveringName(machine: Machine, reference: ImageReference): string | undefined {
  const name = candidatesFor(reference).find((each) => standInNamed(machine, each) !== undefined);
  if (name === undefined || name === fullNameOf(reference)) return name;
  const found = classifyImage(machine, reference);
  return found === 'lacking' || ((found === 'private' || found === 'addon') && name !== anyImage)
    ? name
    : undefined;
}

/** Returns the options of the stand-in that covers an image, or undefined if there is none. */
export function standInOptionsOf(machine: Machine, image: string): StandInOptions | undefined {
  const reference = parseReference(image);
  const name = typeof reference === 'string' ? undefined : coveringName(machine, reference);
  return name === undefined ? undefined : standInNamed(machine, name);
}

/** Whether a published key is that of a stand-in or description that may cover an image. */
export function isStandInKeyFor(key: string, image: string): boolean {
  const reference = parseReference(image);
  return (
    typeof reference !== 'string' &&
    (key === descriptionPrefix + reference.repository ||
      candidatesFor(reference).some((name) => key === standInPrefix + name))
  );
}

/** Calls back when an image's stand-in gets other options. Returns an unsubscribe function. */
export function onStandInOptions(
  machine: Machine,
  image: string,
  changed: (options: StandInOptions) => void,
): (() => void) | undefined {
  let last = standInOptionsOf(machine, image);
  return publishedOf(machine)?.onChange((key) => {
    const options = isStandInKeyFor(key, image) ? standInOptionsOf(machine, image) : undefined;
    if (options === undefined || options === last) return;
    last = options;
    changed(options);
  });
}

/** Whether an image is the stand-in of a controller from a downloaded manifest or chart. */
export const isStandInController = (machine: Machine, image = ''): boolean =>
  !machine.downloads.isEmpty &&
  standInOptionsOf(machine, normalizeReference(image) ?? '')?.downloads !== undefined;

/** Whether a text occurs in a downloaded manifest or chart that has installed a stand-in controller. */
export function isInStandInDownload(machine: Machine, text: string): boolean {
  const naming = machine.downloads.containing(text);
  return (publishedOf(machine)?.list(standInPrefix) ?? []).some(([, options]) =>
    (options as StandInOptions).downloads?.some((key) => naming.includes(key)),
  );
}

/** Returns the image of a user's description. A pull gets it even if its registry does not exist. */
export function findDescribedImage(machine: Machine, reference: ImageReference): Image | undefined {
  const published = publishedOf(machine);
  if (published?.get(descriptionPrefix + reference.repository) === undefined) return undefined;
  const found = published.registry.find(reference.repository, reference);
  return typeof found === 'string' ? undefined : found;
}

/** Returns the stand-in that a pull gets. A note says so if the learner has not named the image. */
export function findStandIn(machine: Machine, reference: ImageReference): Image | undefined {
  const described = findDescribedImage(machine, reference);
  if (described && !standInNamed(machine, fullNameOf(reference))?.replacesImage) return described;
  const name = coveringName(machine, reference);
  if (name === undefined) return undefined;
  if (name === anyImage)
    showNote(machine, 'automaticStandIn', { image: familiarName(fullNameOf(reference)) });
  return publishedOf(machine)?.registry.makeStandIn?.(reference);
}

/** The path of the program that a stand-in runs in place of those that it lacks. */
export const standInPath = '/stand-in';

/** The facts about a container that its stand-in needs. The kubelet reads them from the Pod. */
export interface StandInPlan {
  /** Whether it runs the commands, probes and hooks that it can. Otherwise it replaces them whole. */
  readonly runsCommands: boolean;
  /** Whether the command starts with a program, instead of arguments for the real entry point. */
  readonly hasEntrypoint: boolean;
  /** The ports that it leaves to other programs. It answers on every other one that is free. */
  readonly foreignPorts: readonly number[] | 'all';
  /** Whether it exits with code 0, as an init container does, instead of serving. */
  readonly completes: boolean;
  readonly tcpPorts: readonly number[];
  readonly udpPorts: readonly number[];
  /** Whether it may listen on common ports if it has no others. No other container can want them. */
  readonly mayGuessPorts: boolean;
  /** The container's command, before variables are expanded. */
  readonly command: readonly string[];
  /** The variables whose values come from a Secret. */
  readonly secretVariables: readonly string[];
  /** Labelled lines for its page, such as the Pod's name. */
  readonly facts: readonly (readonly [label: string, value: string])[];
}

/** Deletes an image from a store when a stand-in, a description or a build gives its name another meaning. */
export function dropRemovedStandIns(machine: Machine, store: ImageStore): void {
  function isOutdated(key: string, name: string, image: Image): boolean {
    if (key === descriptionPrefix + image.repository) return true;
    if (image.standInFor === undefined)
      return image.yieldsToStandIn === true && key === standInPrefix + name;
    const isAffected =
      name === image.standInFor
        ? isStandInKeyFor(key, name) || key === localImagePrefix + name
        : key === standInPrefix + name;
    return isAffected && standInOptionsOf(machine, name) === undefined;
  }
  publishedOf(machine)?.onChange((key) => {
    for (const [name, image] of [...store.byName])
      if (image.built === undefined && isOutdated(key, name, image)) store.remove(image);
  });
}
