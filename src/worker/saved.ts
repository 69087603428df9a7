/** Decoders for files that users import. The page loads them with the first such file. */
export { savedJson } from '../api/saved-json.ts';
export { savedText } from '../api/saved-text.ts';
