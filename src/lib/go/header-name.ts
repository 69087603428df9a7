/** Returns a header's name as Go writes it, such as `X-Real-Ip`. */
export const canonicalHeaderName = (name: string): string =>
  name.replaceAll(/(^|-)[a-z]/g, (letter) => letter.toUpperCase());
