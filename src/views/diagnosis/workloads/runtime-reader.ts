/** Reads facts about images and containers, in the machine's thread. */
import type { Machine } from '../../../host/index.ts';
import { classifyImage, type ImageClass } from '../../../host/runtime/classify-image.ts';
import { findPublicImage, userRepositoryAt } from '../../../host/runtime/distribution/hub.ts';
import { type Container, type ImageReference, runtimeOf } from '../../../host/runtime/index.ts';
import { officialImages } from '../../../host/runtime/known-images.ts';
import { publishedOf } from '../../../host/runtime/published.ts';
import { familiarName, fullNameOf } from '../../../host/runtime/reference.ts';
import type { MissingImage } from '../../../host/runtime/registry.ts';
import { memoryVolumeBytes } from '../../../host/runtime/resources/oom-killer.ts';
import { factsOf, lastErrorIn, settingsOf } from '../../../host/runtime/stand-in/guesses.ts';
import { standInScopeOf } from '../../../host/runtime/stand-in/scope.ts';
import { standInNamed, standInOptionsOf } from '../../../host/runtime/stand-ins.ts';
import type { StandInFacts } from '../../../lib/guesses/guess-behind.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { findEngine } from '../../../programs/docker/engine/engine.ts';
import type { EngineName } from '../../diagrams/image-store-reader.ts';
import type { CpuShortage } from '../../usage/usage-data.ts';
import { shortageOfRun } from '../../usage/usage-reader.ts';
import { lastLimitIn } from '../../../host/notes/limit-notes.ts';

const maxLogLines = 30;

export interface ImageAvailability {
  readonly isOnNode: boolean;
  readonly hasStandIn: boolean;
  /** Whether the stand-in is for exactly this tag. Only such a one needs no pull. */
  readonly hasOwnStandIn: boolean;
  readonly imageClass: ImageClass;
  /** Whether the repository belongs to an account that a user has logged in to. */
  readonly hasAccount: boolean;
  /** The answer of a registry on the internet. Undefined for any other host. */
  readonly answer: MissingImage | 'found' | undefined;
  /** A similar repository, if this one is not known. */
  readonly nearRepository: string | undefined;
  /** A tag of this repository that was probably meant. */
  readonly nearTag: string | undefined;
}

export function readImageAvailability(
  machine: Machine,
  reference: ImageReference,
): ImageAvailability | undefined {
  const registry = publishedOf(machine)?.registry;
  if (registry === undefined) return undefined;
  const { repository, domain } = reference;
  const found = registry.hasHost(domain)
    ? findPublicImage({ machine, registry }, repository, reference)
    : undefined;
  const known = new Set([
    ...registry.images.map((image) => familiarName(image.repository)),
    ...officialImages,
  ]);
  const name = familiarName(repository);
  const imageClass = classifyImage(machine, reference);
  return {
    imageClass,
    isOnNode: runtimeOf(machine)?.findImage(fullNameOf(reference)) !== undefined,
    hasStandIn: standInOptionsOf(machine, fullNameOf(reference)) !== undefined,
    hasOwnStandIn: standInNamed(machine, fullNameOf(reference)) !== undefined,
    hasAccount: userRepositoryAt(machine, repository) !== undefined,
    answer: typeof found === 'object' ? 'found' : found,
    nearRepository: imageClass === 'lacking' ? undefined : nearMiss(name, known),
    nearTag:
      imageClass === 'lacking'
        ? undefined
        : nearestTag(
            reference.tag ?? '',
            registry.images
              .filter((image) => image.repository === repository)
              .map(({ tag }) => tag),
          ),
  };
}

/** Finds a tag that differs in its spelling. One with other numbers is another version. */
function nearestTag(tag: string, tags: readonly string[]): string | undefined {
  const numbersOf = (text: string): string | undefined => text.match(/\d+/g)?.join('.');
  const alike = tags.filter((other) => other !== tag && numbersOf(other) === numbersOf(tag));
  return alike.find((other) => tag === `v${other}` || other === `v${tag}`) ?? nearMiss(tag, alike);
}

/** Returns the full names of the images in an engine's store that a user has built. */
export const readBuiltImages = (machine: Machine, { client, user }: EngineName): string[] =>
  (findEngine(machine, client, user)?.images.all ?? []).flatMap(({ image, names }) =>
    image.built ? [...names] : [],
  );

export interface ContainerRun {
  readonly image?: string;
  /** The end of its log. */
  readonly lines: readonly string[];
  /** The directories that its image declares as volumes. */
  readonly dataPaths: readonly string[];
  /** The ports that its image exposes. */
  readonly ports?: readonly number[];
  readonly shortage?: CpuShortage | undefined;
  readonly cpuLimitMillis?: number | undefined;
  /** The size of the files in its emptyDir volumes in memory. */
  readonly fileBytes?: number;
  /** The last limit of Kubarium that its processes have named, with the clock's time. */
  readonly limit?: { readonly message: string; readonly at: number } | undefined;
  /** The message of the last limit that its probes and hooks have named. */
  readonly handlerLimit?: string | undefined;
  readonly standIn?:
    | (StandInFacts & { readonly error: string; readonly settings: readonly string[] })
    | undefined;
}

function readStandIn({ process, log }: Container): ContainerRun['standIn'] {
  const run = process && standInScopeOf(process)?.run;
  return (
    run && { ...factsOf(run), error: lastErrorIn(log.lines), settings: settingsOf(run, process) }
  );
}

/** @param containerId the id as a Pod's status has it. */
export function readContainerRun(machine: Machine, containerId: string): ContainerRun | undefined {
  const container = runtimeOf(machine)?.containers.get(containerId.replace(/^.*\//, ''));
  const limit = container && lastLimitIn(container, 'program');
  return (
    container && {
      limit: limit && { message: limit.message, at: limit.at },
      handlerLimit: lastLimitIn(container, 'handler')?.message,
      standIn: readStandIn(container),
      lines: container.log.lines.slice(-maxLogLines).map(({ text }) => text),
      image: container.config.image,
      ports: container.image.ports,
      shortage: shortageOfRun(container, machine),
      cpuLimitMillis: container.config.cpuLimitMillis,
      fileBytes: memoryVolumeBytes([container]),
      dataPaths: container.image.volumes ?? [],
    }
  );
}
