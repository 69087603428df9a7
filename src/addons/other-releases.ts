/** Defines the add-ons' images under their other real names and tags. */
import { addonReleases } from '../host/runtime/addon-releases.ts';
import type { ImageDefinition, TagDefinition } from '../images/define-image.ts';

/** Returns the tags of a word that may have a range, such as `v0.6.{0..4}`. */
function expandRange(word: string): readonly string[] {
  const [range, first, last] = /\{(\d+)\.\.(\d+)\}/.exec(word) ?? [];
  if (range === undefined) return [word];
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) =>
    word.replace(range, `${Number(first) + i}`),
  );
}

/** Returns the image's own definition for a tag, or that of its minor release, or the newest. */
function definitionOf({ tags, otherRelease }: ImageDefinition, tag: string): TagDefinition {
  if (otherRelease !== undefined) return otherRelease(tag);
  const minor = `${tag.split('.', 2).join('.')}.`;
  const listed = Object.entries(tags);
  return (listed.findLast(([other]) => other.startsWith(minor)) ?? listed.at(-1))?.[1] ?? {};
}

/** Returns the other releases of an image, if it is an add-on's. List them before the image itself. */
export function otherReleasesOf(builtIn: ImageDefinition): ImageDefinition[] {
  const rows = addonReleases.flatMap(({ images }) =>
    Object.entries(images[builtIn.repository] ?? {}),
  );
  return rows.flatMap(([names, words]) => {
    const tags = Object.fromEntries(
      (words.match(/\S+/g) ?? [])
        .flatMap(expandRange)
        .map((tag) => [tag, definitionOf(builtIn, tag)]),
    );
    return names.split(' ').map((repository): ImageDefinition => ({
      ...builtIn,
      repository,
      tags,
      yieldsToStandIn: true,
    }));
  });
}
