/** Runs the built worker as a classic script in this thread, with `importScripts` as in a browser. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { runInThisContext } from 'node:vm';

const assets = new URL('../../dist/assets/', import.meta.url);
const read = (name) => readFileSync(new URL(name, assets), 'utf8');

/** The files that the worker has loaded, in order. */
export const files = [];

function loadScript(url) {
  const file = basename(url);
  files.push(file);
  runInThisContext(read(file), { filename: file });
}

export function loadWorker() {
  globalThis.importScripts = loadScript;
  globalThis.importInTest = async (url) => loadScript(url);
  const filename = readdirSync(assets).find((name) => name.startsWith('director.worker'));
  // In Node, `import()` in a script is experimental and cannot be observed.
  runInThisContext(read(filename).replaceAll(/(?<=[>,(])import\(/g, 'importInTest('), { filename });
}
