/** bash's history expansion: `!!`, `!12`, `!-2`, `!kubectl`. */

/**
 * Expands the event designators in a line. Returns undefined if it has none, or the missing event.
 */
export function expandHistory(
  line: string,
  history: readonly string[],
): { readonly text: string } | { readonly missing: string } | undefined {
  let missing: string | undefined;
  let isChanged = false;
  // `!` is literal in single quotes and inside a word.
  const text = line.replaceAll(
    /'[^']*'|(^|\s)!(!|-?\d+|[A-Za-z][\w-]*)/g,
    (whole: string, before: string | undefined, event: string | undefined) => {
      if (event === undefined) return whole;
      const found = findEvent(event, history);
      if (found === undefined) {
        missing ??= `!${event}`;
        return whole;
      }
      isChanged = true;
      return `${before ?? ''}${found}`;
    },
  );
  if (missing !== undefined) return { missing };
  return isChanged ? { text } : undefined;
}

function findEvent(event: string, history: readonly string[]): string | undefined {
  if (event === '!') return history.at(-1);
  const number = Number(event);
  if (Number.isNaN(number)) return history.findLast((line) => line.startsWith(event));
  return number < 0 ? history.at(number) : history[number - 1];
}
