/** Converts between paths and `file:` URLs. */
import path from 'path';
import { nodeError } from '../errors.ts';

export function fileURLToPath(given: string | URL): string {
  const url = typeof given === 'string' ? new URL(given) : given;
  if (url.protocol !== 'file:')
    throw nodeError('ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file', TypeError);
  return decodeURIComponent(url.pathname);
}

export function pathToFileURL(file: string): URL {
  const absolute = path.join(path.resolve(file), file.endsWith('/') ? '/' : '');
  return new URL(`file://${absolute.replace(/[%?#\\\s]/g, encodeURIComponent)}`);
}
