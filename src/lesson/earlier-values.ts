/** Gives a stored session the image tags and versions that its lesson had on the session's release. */
import type { LessonWorld } from './lesson-world.ts';

/**
 * Applies a lesson's replacements for a release of Kubernetes to every text in a part of that
 * lesson: its goals, setup, words or solutions. The lesson's `world` stays as it is.
 */
export function withEarlierValues<Part>(part: Part, world: LessonWorld, release = ''): Part {
  const values = world.earlierValues?.[release];
  if (values === undefined) return part;
  const keys = Object.keys(values).map((key) => key.replaceAll('.', '\\.'));
  // A value is not replaced inside a longer number, such as an address.
  const pattern = new RegExp(`(?<!\\d\\.?)(?:${keys.join('|')})(?!\\.?\\d)`, 'g');
  const replaced = (value: unknown): unknown => {
    if (typeof value === 'string') return value.replaceAll(pattern, (key) => values[key] ?? key);
    if (Array.isArray(value)) return value.map(replaced);
    if (typeof value !== 'object' || value === null || value === world) return value;
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, replaced(each)]));
  };
  return replaced(part) as Part;
}
