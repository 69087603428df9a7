/** Thrown for malformed text. The message is upstream's and can be shown unchanged. */
export class ParseError extends Error {}
