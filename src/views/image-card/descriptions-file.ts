/** Writes the session's image descriptions into the text of the file that `kubarium try` reads. */
import { publishedOf } from '../../host/runtime/published.ts';
import { type ImageReference, parseReference } from '../../host/runtime/reference.ts';
import { descriptionPrefix } from '../../host/runtime/stand-ins.ts';
import { descriptionsFile } from '../../lib/assumptions.ts';
import { ShapeError } from '../../lib/yaml/shapes.ts';
import { writeYaml } from '../../lib/yaml/write.ts';
import { parseDescriptionFile } from '../../programs/standin/description-file.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { readFileAt } from '../queries/console-queries.ts';
import type { ImageDraft } from './card-data.ts';
import { imageCardOf } from './image-card.ts';
import { laptopOf } from './image-kind.ts';

const repositoryOf = (image: string): string =>
  (parseReference(image) as ImageReference).repository;

/** Returns the description in one document, or undefined if it has no valid one. */
function descriptionIn(document: string): { readonly image: string } | undefined {
  try {
    return parseDescriptionFile(document)[0];
  } catch (error) {
    if (error instanceof ShapeError) return undefined;
    throw error;
  }
}

/** A document of the present file stays as it is written, unless the session describes its image differently. */
export function descriptionsFileText(
  world: ObservedWorld,
  image: string,
  draft: ImageDraft,
): string | undefined {
  const laptop = laptopOf(world);
  const card = imageCardOf(world, image, draft);
  if (laptop === undefined || card === undefined) return undefined;
  const texts = new Map(
    publishedOf(laptop)
      ?.list(descriptionPrefix)
      .map(([repository, description]) => [repository, writeYaml(description as object)]),
  ).set(repositoryOf(image), card.yaml);
  const documents = (readFileAt(world, descriptionsFile) ?? '')
    .split(/^---[ \t]*\r?$\n?/m)
    .filter((document) => document.trim() !== '')
    .map((document) => {
      const description = descriptionIn(document);
      const repository = description ? repositoryOf(description.image) : '';
      const text = texts.get(repository);
      texts.delete(repository);
      const isKept = text === undefined || (description && text === writeYaml(description));
      return isKept ? document.replace(/(?<!\n)$/, '\n') : text;
    });
  return [...documents, ...texts.values()].join('---\n');
}
