/** `standin --file` and `standin --show`, which add and print image descriptions. */
import type { Process } from '../../host/index.ts';
import type { Published } from '../../host/runtime/published.ts';
import {
  familiarName,
  fullNameOf,
  type ImageReference,
  parseReference,
} from '../../host/runtime/reference.ts';
import {
  containerOptionsOf,
  describedOptionsPrefix,
  descriptionPrefix,
  type StandInOptions,
  standInPrefix,
} from '../../host/runtime/stand-ins.ts';
import { courseImages } from '../../images/courses/index.ts';
import { type Description, isStandInDescription } from '../../images/described/description.ts';
import { sampleImages } from '../../images/samples/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { ShapeError } from '../../lib/yaml/shapes.ts';
import { writeYaml } from '../../lib/yaml/write.ts';
import { readOperand } from '../../shell/command.ts';
import { UsageError } from '../../shell/numbers.ts';
import { parseDescriptionFile } from './description-file.ts';
import { describedOptions, startingDescription } from './stand-in-description.ts';
import { classifyImage, localImagePrefix } from '../../host/runtime/classify-image.ts';

export const maxDescriptions = 100;

const repositoryOf = ({ image }: Description): string =>
  (parseReference(image) as ImageReference).repository;

/** Returns the descriptions of Kubarium's own images, by repository. */
export const builtInDescriptions = (): ReadonlyMap<string, Description> =>
  new Map([...sampleImages, ...courseImages].map((one) => [repositoryOf(one), one]));

/** Sets or removes the description of a repository. */
export function publishDescription(
  published: Published,
  repository: string,
  description: Description | undefined,
): void {
  const key = describedOptionsPrefix + repository;
  const options =
    description && isStandInDescription(description) ? describedOptions(description) : undefined;
  if ((options ?? published.get(key)) !== undefined) published.publish(key, options);
  published.publish(descriptionPrefix + repository, description);
}

/** Returns sentences that say when a description takes effect, and what keeps it from that. */
function effectsOf({ machine }: Process, published: Published, description: Description): string[] {
  if (!isStandInDescription(description))
    return ['It applies when a container of a Pod next starts, or Docker next pulls the image.'];
  const effects = [
    'Running stand-ins change now. startTime, ports and files apply from their next start.',
  ];
  const repository = repositoryOf(description);
  const image = familiarName(repository);
  const flagged = published
    .list(`${standInPrefix}${repository}`)
    .filter(([version]) => /^[:@]/.test(version)) as [string, StandInOptions][];
  for (const [version, { startDelayMs, memoryBytes, isNotReady }] of flagged)
    if (
      (description.startTime && startDelayMs !== undefined) ||
      (description.memory && memoryBytes !== undefined) ||
      (description.readiness && isNotReady)
    )
      effects.push(
        `The options of ${image}${version} win over the description. To remove them, run: standin '${image}${version}'`,
      );
  const isBuilt = published.list(`${localImagePrefix}${repository}:`).length > 0;
  const found = classifyImage(machine, parseReference(repository) as ImageReference);
  if (flagged.length === 0 && !isBuilt && found === 'available')
    effects.push(
      `The registry has ${image}, so this applies only to the tags that it lacks. For another, use: standin --replace ${image}:TAG`,
    );
  if (flagged.length === 0 && !isBuilt && found === 'misspelt')
    effects.push(`The registry has no ${image}: check the name.`);
  return effects;
}

/** Adds the descriptions of all files, or none if one is invalid. */
export function* addDescriptions(
  process: Process,
  published: Published,
  paths: readonly string[],
): Coroutine<number> {
  const added = new Map<string, Description>();
  for (const path of paths) {
    const text = yield* readOperand(process, path);
    if (text === undefined) return 1;
    try {
      for (const description of parseDescriptionFile(text))
        added.set(repositoryOf(description), description);
    } catch (problem) {
      if (!(problem instanceof ShapeError)) throw problem;
      throw new UsageError(
        `${path === '-' ? 'stdin' : path}, line ${problem.line}: ${problem.message}`,
      );
    }
  }
  const earlier = new Map(published.list(descriptionPrefix));
  if (new Map([...earlier, ...added]).size > maxDescriptions)
    throw new UsageError(`Kubarium keeps at most ${maxDescriptions} descriptions`);
  const effects = new Set<string>();
  for (const [repository, description] of added) {
    const isSame = JSON.stringify(earlier.get(repository)) === JSON.stringify(description);
    if (!isSame) {
      publishDescription(published, repository, description);
      for (const effect of effectsOf(process, published, description)) effects.add(effect);
    }
    const verb = isSame ? 'unchanged' : earlier.has(repository) ? 'changed' : 'added';
    process.print(`description of ${repository} ${verb}\n`);
  }
  for (const effect of effects) process.print(`${effect}\n`);
  return 0;
}

/** Prints the descriptions of repositories. Without any, it lists the described images. */
export function showDescriptions(
  process: Process,
  published: Published,
  references: readonly ImageReference[],
): number {
  const all = new Map<string, unknown>([
    ...builtInDescriptions(),
    ...published.list(descriptionPrefix),
  ]);
  const textOf = (reference: ImageReference): string => {
    const { repository } = reference;
    if (all.has(repository)) return writeYaml(all.get(repository) as object);
    const image = familiarName(repository);
    const isStandIn =
      containerOptionsOf(process.machine, [fullNameOf(reference)]) !== undefined ||
      [standInPrefix, localImagePrefix].some((prefix) =>
        published.list(prefix + repository).some(([version]) => /^[:@]/.test(version)),
      );
    if (isStandIn) return startingDescription(image);
    throw new UsageError(
      `${image} has no description. 'standin --show' lists the images that have one.`,
    );
  };
  process.print(
    references.length === 0
      ? `${[...all.keys()].map(familiarName).toSorted().join('\n')}\n`
      : references.map(textOf).join('---\n'),
  );
  return 0;
}
