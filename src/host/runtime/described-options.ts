/** The published options of a description with `base: stand-in`, as far as a registry needs them. */
import type { Machine } from '../machine.ts';
import { publishedOf } from './published.ts';
import type { ImageReference } from './reference.ts';

/** The start of the key for a description's `DescribedOptions`. Its repository follows. */
export const describedOptionsPrefix = 'described-options/';

/** Whether a stand-in's description says that a tag does not exist. */
export function isDescribedAsMissing(
  machine: Machine,
  { repository, tag = 'latest', digest }: ImageReference,
): boolean {
  const described = publishedOf(machine)?.get(describedOptionsPrefix + repository) as
    | { readonly missingTags?: readonly string[] }
    | undefined;
  return digest === undefined && described?.missingTags?.includes(tag) === true;
}
