/** Matches addresses in console output that a web browser can open. */
const ADDRESS =
  /\bhttps?:\/\/[^\s'"<>`()[\]{}]*[^\s'"<>`()[\]{}.,;:!?]|(?<![\w.:/])(?:localhost|\d{1,3}(?:\.\d{1,3}){3}):\d{2,5}\b(?:\/[^\s'"<>`]*)?/g;

/** Matches ServiceAccount tokens, which a click copies. */
export const TOKEN = /eyJ[\w-]{10,200}\.[\w-]+\.[\w-]+/g;

/** Splits a text so that the pieces at odd indexes are addresses. */
export function splitAtAddresses(text: string): readonly string[] {
  const pieces: string[] = [];
  let at = 0;
  for (const { 0: address, index } of text.matchAll(ADDRESS)) {
    pieces.push(text.slice(at, index), address);
    at = index + address.length;
  }
  return [...pieces, text.slice(at)];
}
