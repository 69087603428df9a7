/** Finds and substitutes a lesson's names in texts and commands: `kubectl delete pod {stray}`. */

/** Matches `{name}`, but not a shell variable (`${HOME}`) or JSONPath (`{.items}`). */
const inBraces = /(?<!\$)\{([A-Za-z]\w*)\}/g;
/** Keywords of kubectl's JSONPath templates: `{range .items[*]}…{end}`. */
const templateKeywords = new Set(['end']);

export function namesIn(text: string): string[] {
  return [...text.matchAll(inBraces)]
    .map(([, name = '']) => name)
    .filter((name) => !templateKeywords.has(name));
}

/** Substitutes the names in a text. A name without a value is left as it is. */
export const withNames = (text: string, names: Readonly<Record<string, string>>): string =>
  text.replaceAll(inBraces, (whole, name: string) => names[name] ?? whole);

/** Substitutes a dummy value for each name, so that the text's syntax can be validated. */
export const withDummyNames = (text: string): string => text.replaceAll(inBraces, 'name');
