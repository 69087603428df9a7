/**
 * A Node loader for TypeScript files: it replaces types by spaces, so positions in stack traces stay
 * right. Vitest's workers load the simulation through it (vitest.config.ts), because a native module
 * runs faster than one that Vitest has rewritten.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { writeCacheFile } from './write-cache-file.mjs';

const cache = fileURLToPath(new URL('../node_modules/.kubarium/stripped/', import.meta.url));

/** Returns the JavaScript of a TypeScript text, from the cache if it was stripped before. */
async function stripTypes(source, url) {
  const file = `${cache}${createHash('sha1').update(source).digest('hex')}.js`;
  try {
    return readFileSync(file, 'utf8');
  } catch {
    const { default: blankSpace } = await import('ts-blank-space');
    const stripped = blankSpace(source, () => {
      throw new Error(`${url} has TypeScript syntax that cannot be erased`);
    });
    mkdirSync(cache, { recursive: true });
    writeCacheFile(file, stripped);
    return stripped;
  }
}

const descriptionsId = 'virtual:descriptions';

/** Node's `resolve` hook. */
export const resolve = (specifier, context, nextResolve) =>
  specifier === descriptionsId
    ? { url: specifier, shortCircuit: true }
    : nextResolve(specifier, context);

/** Node's `load` hook. */
export async function load(url, context, nextLoad) {
  if (url === descriptionsId) {
    const { descriptionsModule } = await import('../build/descriptions.mjs');
    return { format: 'module', source: descriptionsModule(), shortCircuit: true };
  }
  if (!url.startsWith('file:') || !url.endsWith('.ts')) return nextLoad(url, context);
  const source = await stripTypes(readFileSync(new URL(url), 'utf8'), url);
  return { format: 'module', source, shortCircuit: true };
}
