/** `standin --file` and `standin --show`, which add and print image descriptions. */
import type { Process } from '../../host/index.ts';
import type { Published } from '../../host/runtime/published.ts';
import { familiarName, type ImageReference, parseReference } from '../../host/runtime/reference.ts';
import { descriptionPrefix } from '../../host/runtime/stand-ins.ts';
import { courseImages } from '../../images/courses/index.ts';
import type { ImageDescription } from '../../images/described/description.ts';
import { sampleImages } from '../../images/samples/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { ShapeError } from '../../lib/yaml/shapes.ts';
import { writeYaml } from '../../lib/yaml/write.ts';
import { readOperand } from '../../shell/command.ts';
import { UsageError } from '../../shell/numbers.ts';
import { parseDescriptionFile } from './description-file.ts';

const maxDescriptions = 100;

const repositoryOf = ({ image }: ImageDescription): string =>
  (parseReference(image) as ImageReference).repository;

/** Adds the descriptions of all files, or none if one is invalid. */
export function* addDescriptions(
  process: Process,
  published: Published,
  paths: readonly string[],
): Coroutine<number> {
  const added = new Map<string, ImageDescription>();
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
  let isChanged = false;
  for (const [repository, description] of added) {
    const isSame = JSON.stringify(earlier.get(repository)) === JSON.stringify(description);
    if (!isSame) published.publish(descriptionPrefix + repository, description);
    isChanged ||= !isSame;
    const verb = isSame ? 'unchanged' : earlier.has(repository) ? 'changed' : 'added';
    process.print(`description of ${repository} ${verb}\n`);
  }
  if (isChanged)
    process.print(
      'It applies when a container of a Pod next starts, or Docker next pulls the image.\n',
    );
  return 0;
}

/** Prints the descriptions of repositories. Without any, it lists the described images. */
export function showDescriptions(
  process: Process,
  published: Published,
  repositories: readonly string[],
): number {
  const builtIn = [...sampleImages, ...courseImages].map(
    (one) => [repositoryOf(one), one] as const,
  );
  const all = new Map<string, unknown>([...builtIn, ...published.list(descriptionPrefix)]);
  const missing = repositories.find((repository) => !all.has(repository));
  if (missing !== undefined)
    throw new UsageError(
      `${familiarName(missing)} has no description. 'standin --show' lists the images that have one.`,
    );
  process.print(
    repositories.length === 0
      ? `${[...all.keys()].map(familiarName).toSorted().join('\n')}\n`
      : repositories.map((repository) => writeYaml(all.get(repository) as object)).join('---\n'),
  );
  return 0;
}
