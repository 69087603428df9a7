/** Rewords texts by a table of patterns. */

const escaped = (text: string): string => text.replace(/[.*+?^$()|[\]\\]/g, '\\$&');

const fixedLength = (pattern: string): number => pattern.replaceAll('{}', '').length;

/**
 * Returns a function that rewords a text by the best matching entry of `table`, or returns it unchanged.
 * `{}` stands for a name or a number, in the same order on both sides; `{2}` in a replacement stands
 * for the second one. Patterns with more fixed text are tried first, so `{} is {}` comes last.
 */
export function createRewording(table: Readonly<Record<string, string>>): (text: string) => string {
  const entries = Object.entries(table)
    .toSorted(([a], [b]) => fixedLength(b) - fixedLength(a))
    .map(([pattern, replacement]) => ({
      test: new RegExp(`^${pattern.split('{}').map(escaped).join('(.+?)')}$`, 's'),
      replacement,
    }));
  return (text) => {
    for (const { test, replacement } of entries) {
      const found = test.exec(text);
      if (found === null) continue;
      let next = 0;
      return replacement.replace(/\{(\d?)\}/g, (_whole, place: string) => {
        next += 1;
        return found[place === '' ? next : Number(place)] ?? '';
      });
    }
    return text;
  };
}
