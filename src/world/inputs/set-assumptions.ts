/** Sets an image's description without a terminal, for the page's card. */
import type { Machine } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { type Published, publishedOf } from '../../host/runtime/published.ts';
import { fullNameOf, type ImageReference, parseReference } from '../../host/runtime/reference.ts';
import {
  allTagsOf,
  anyImage,
  descriptionPrefix,
  type StandInOptions,
  standInPrefix,
} from '../../host/runtime/stand-ins.ts';
import type { Description } from '../../images/described/description.ts';
import type { AssumedField } from '../../lib/assumptions.ts';
import { readYaml } from '../../lib/yaml/index.ts';
import { ShapeError } from '../../lib/yaml/shapes.ts';
import { parseDescriptionFile } from '../../programs/standin/description-file.ts';
import { maxDescriptions, publishDescription } from '../../programs/standin/descriptions.ts';
import { describeInput, type Input } from './input.ts';

const optionOfField: Partial<Record<AssumedField, keyof StandInOptions>> = {
  startTime: 'startDelayMs',
  memory: 'memoryBytes',
  readiness: 'isNotReady',
};

/** Removes options of `standin`, which would win over the description. Other images keep those of `--auto`. */
function removeOptions(
  published: Published,
  reference: ImageReference,
  fields: readonly AssumedField[],
): void {
  const name = [fullNameOf(reference), allTagsOf(reference), anyImage].find(
    (each) => published.get(standInPrefix + each) !== undefined,
  );
  if (name === undefined || fields.length === 0) return;
  const kept = Object.entries(published.get(standInPrefix + name) as StandInOptions).filter(
    ([option]) => !fields.some((field) => optionOfField[field] === option),
  );
  const own = name === anyImage ? allTagsOf(reference) : name;
  published.publish(standInPrefix + own, Object.fromEntries(kept));
}

/** Returns the description of a repository in a text, or the reason why it has none. */
function readText(text: string, { repository }: ImageReference): Description | string {
  try {
    const found = parseDescriptionFile(text).find(
      ({ image }) => (parseReference(image) as ImageReference).repository === repository,
    );
    return found ?? 'it describes another image';
  } catch (error) {
    if (error instanceof ShapeError) return error.message;
    throw error;
  }
}

export function setAssumptions(
  machine: Machine,
  input: Input & { readonly type: 'assumptions' },
): void {
  const published = publishedOf(machine);
  const reference = parseReference(input.image);
  if (published === undefined || typeof reference === 'string') return;
  const { repository } = reference;
  const others = published.list(descriptionPrefix).filter(([other]) => other !== repository);
  const description =
    others.length >= maxDescriptions
      ? `Kubarium keeps at most ${maxDescriptions} descriptions`
      : input.text === undefined
        ? undefined
        : readText(input.text, reference);
  if (typeof description === 'string')
    return showNote(machine, 'invalidDescription', { name: input.image, problem: description });
  removeOptions(published, reference, input.replaces ?? []);
  publishDescription(published, repository, description);
  machine.site.trace({ type: 'stand-ins', what: describeInput(input) });
}

/** Returns the command that sets the same description. Options of `standin` stay. */
export function assumptionsCommand({
  image,
  text,
}: Input & { readonly type: 'assumptions' }): string {
  const { repository } = parseReference(image) as ImageReference;
  const description = text === undefined ? { image: repository, base: 'stand-in' } : readYaml(text);
  return `echo '${JSON.stringify(description).replaceAll("'", String.raw`'\''`)}' | standin -f -`;
}
