/** Decoders for files that users import. The page loads them with the first such file. */
export { parseLenientJson } from '../api/lenient-json.ts';
export { decodeTextFile } from '../api/text-file.ts';
export { textOf } from '../kernel/bytes.ts';
