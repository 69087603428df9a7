/**
 * Looks up the descriptions of types and fields, which build/descriptions.mjs collects.
 *
 * Simplified (API server): `kubectl explain` and the editor have each release's own fields, but the
 * descriptions of the two oldest releases. Later fields have shorter descriptions.
 */
import { minorOf, minors } from '../../lib/kubernetes/releases.ts';
import type { Definition } from '../schema.ts';

/**
 * Definition (short name) → field → description. The field `''` describes the definition itself.
 * `FIELD@RELEASE` replaces a field's text from that minor release on.
 */
export type Descriptions = Readonly<Record<string, Readonly<Record<string, string>>>>;

const valuesHeading = '\n\nPossible enum values:';

/** Returns a field's description in a release. That of an enumeration ends with its values. */
export function describeField(
  descriptions: Descriptions,
  { name, fields }: Definition,
  key: string,
  release: string,
): string | undefined {
  const texts = descriptions[name] ?? {};
  const text = minors
    .slice(0, minors.indexOf(minorOf(release)) + 1)
    .reduce((older, minor) => texts[`${key}@${minor}`] ?? older, texts[key]);
  const values = fields.get(key)?.values;
  if (text === undefined || values === undefined) return text;
  const [prose, list = ''] = text.split(valuesHeading);
  const lines = list.split('\n').slice(1);
  const added = values.map((value) => ` - \`"${value}"\``).filter((line) => !list.includes(line));
  return [prose + valuesHeading, ...[...lines, ...added].sort()].join('\n');
}
