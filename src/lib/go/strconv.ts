/** What Go's strconv makes of texts, and what it says when it can make nothing of them. */

/** strconv.ParseBool. */
export function parseBool(text: string): boolean | undefined {
  if (['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)) return true;
  if (['0', 'f', 'F', 'FALSE', 'false', 'False'].includes(text)) return false;
  return undefined;
}

/** An error of strconv's. @param parser `ParseInt`. */
export const parseProblem = (
  parser: string,
  text: string,
  why: 'invalid syntax' | 'value out of range' = 'invalid syntax',
): string => `strconv.${parser}: parsing ${JSON.stringify(text)}: ${why}`;
