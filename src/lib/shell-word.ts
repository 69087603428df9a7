/** Quotes a word for a POSIX shell, if it has special characters. */
export const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

/** Quotes arguments as one shell line. */
export const shellLine = (words: readonly string[]): string => words.map(shellWord).join(' ');
