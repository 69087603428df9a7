/**
 * The history of the API's definitions. For each release, `structure.json` has the fields that it
 * added or changed, and null for those that it removed. `schema.ts` describes a field's text.
 */
import { type Minor, minors } from '../../lib/kubernetes/releases.ts';
import structure from './structure.json' with { type: 'json' };

type Changes = Readonly<Record<string, Readonly<Record<string, string | number | null>>>>;
const changes: Readonly<Record<Minor, Changes>> = structure;

/** A definition's fields. `=` holds its group, version and kind, and `~` marks it as atomic. */
export type DefinitionSource = ReadonlyMap<
  string,
  { readonly text: string; readonly isRequired: boolean }
>;

/** Returns the first release that has a definition, by its short name. */
export const definitionAddedIn = (name: string): Minor | undefined =>
  minors.find((minor) => Object.hasOwn(changes[minor], name));

/** Returns the short names of all releases' definitions. */
export const definitionNames = (): readonly string[] => [
  ...new Set(minors.flatMap((minor) => Object.keys(changes[minor]))),
];

/** Returns a definition in one release, or else with every field as it was first added. */
export function definitionSource(name: string, release?: Minor): DefinitionSource {
  const fields = new Map<string, { text: string; isRequired: boolean }>();
  for (const minor of minors) {
    for (const [key, text] of Object.entries(changes[minor][name] ?? {})) {
      const field = key.replace('*', '');
      if (release === undefined && fields.has(field)) continue;
      if (text === null) fields.delete(field);
      else fields.set(field, { text: String(text), isRequired: key !== field });
    }
    if (minor === release) break;
  }
  return new Map([...fields].sort(([a], [b]) => (a < b ? -1 : 1)));
}
