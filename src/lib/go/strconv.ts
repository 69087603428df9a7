/** Parsing and error messages of Go's strconv package. */

/** strconv.ParseBool. */
export function parseBool(text: string): boolean | undefined {
  if (['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)) return true;
  if (['0', 'f', 'F', 'FALSE', 'false', 'False'].includes(text)) return false;
  return undefined;
}

/**
 * Formats a strconv.NumError.
 * @param parser the name of the Go function, such as `ParseInt`.
 */
export const strconvError = (
  parser: string,
  text: string,
  why: 'invalid syntax' | 'value out of range' = 'invalid syntax',
): string => `strconv.${parser}: parsing ${JSON.stringify(text)}: ${why}`;
