import type { Plugin } from 'vite';

const id = '\0zip-in-place';

/**
 * Gives the .xlsx libraries fflate's synchronous functions. The others start a worker from a `blob:`
 * URL for a large sheet, which the content security policy forbids.
 */
export function zipInPlace(): Plugin {
  return {
    name: 'zip-in-place',
    apply: 'build',
    enforce: 'pre',
    resolveId: (source, importer = '') =>
      source === 'fflate' && /\/(read|write)-excel-file\//.test(importer) ? id : undefined,
    load: (wanted) =>
      wanted === id
        ? `import { unzipSync, zipSync } from 'fflate';
           export * from 'fflate';
           export const unzip = (bytes, done) => done(null, unzipSync(bytes));
           export const zip = (files, ...rest) => rest.at(-1)(null, zipSync(files));`
        : undefined,
  };
}
