/** Generates an image's tags: every patch release, and the short aliases. */
import type { TagDefinition } from './define-image.ts';

/**
 * Returns the tags for a range of releases.
 *
 * @param counts the last patch of each minor version: `{ '1.27': 5 }` gives 1.27.0 to 1.27.5, and
 * 1.27.
 * @param suffixes tag suffixes, such as `''` and `-alpine`.
 */
export function releaseTags(
  counts: Readonly<Record<string, number>>,
  of: (version: string, ending: string) => TagDefinition,
  suffixes: readonly string[] = [''],
): Record<string, TagDefinition> {
  const tags: Record<string, TagDefinition> = {};
  for (const ending of suffixes) {
    for (const [minor, last] of Object.entries(counts)) {
      for (let patch = 0; patch <= last; patch++) {
        const version = `${minor}.${patch}`;
        tags[version + ending] = of(version, ending);
      }
      const newest = tags[`${minor}.${last}${ending}`] as TagDefinition;
      tags[minor + ending] = newest;
      // Versions are in ascending order, so the last minor version gets the major version's tag.
      tags[(minor.split('.')[0] ?? '') + ending] = newest;
    }
  }
  return tags;
}
