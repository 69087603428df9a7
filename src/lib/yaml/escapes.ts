/** The named escapes of a double-quoted scalar: the character after `\`, and its meaning. */
export const namedEscapes: ReadonlyMap<string, string> = new Map(
  Array.from('0abtnvfre"\\N_LP', (name, i) => [
    name,
    '\0\x07\b\t\n\v\f\r\x1b"\\\x85\xa0\u2028\u2029'.charAt(i),
  ]),
);
