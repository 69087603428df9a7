/**
 * Gives QuickJS the sources of ES modules. A module's name is its URL.
 *
 * Simplified (Node.js): An imported CommonJS module runs before the ES modules that are imported with it.
 */
import path from 'path';
import { fileURLToPath, pathToFileURL } from '../builtins/file-url.ts';
import { evalScript, hooks } from '../engine.ts';
import { notSimulated } from '../errors.ts';
import { moduleLoading } from '../event-loop.ts';
import { isBuiltin, loadBuiltin } from './builtins.ts';
import { compileCommonJs, Module } from './commonjs.ts';
import { directoryOf, formatOf, resolveImport } from './resolve.ts';
import { readSource, registerSource } from './sources.ts';

/** The expression through which generated code reaches `loader`. */
const loaderCode = 'globalThis[Symbol.for("node.loader")]';

const fileOf = (name: string): string =>
  name.startsWith('file:') ? fileURLToPath(name) : path.resolve(name);

function resolveModule(specifier: string, parent: string): string {
  if (specifier.startsWith('node:')) return specifier;
  if (isBuiltin(specifier)) return `node:${specifier}`;
  if (/^(data|https?):/.test(specifier)) throw notSimulated(`import '${specifier}'`);
  const importer = fileOf(parent);
  const [name = '', query] = specifier.split('?');
  let target = name.startsWith('file:') ? fileURLToPath(name) : name;
  if (name.startsWith('.')) target = path.resolve(directoryOf(importer), decodeURI(name));
  return pathToFileURL(resolveImport(target, importer)).href + (query ? `?${query}` : '');
}

const loader = {
  exportsOf: (name: string): unknown =>
    name.startsWith('node:') ? loadBuiltin(name) : new Module(name).require(name),
  fillMeta(meta: object, url: string): void {
    const filename = fileOf(url);
    const resolve = (specifier: string): string => resolveModule(specifier, url);
    Object.assign(meta, {
      dirname: directoryOf(filename),
      filename,
      main: filename === process.argv[1],
      resolve,
      url,
    });
  },
};

/** Returns an ES module with the exports of a built-in, CommonJS or JSON module. */
function wrapExports(name: string): string {
  const exports = Object(loader.exportsOf(name)) as object;
  const keys = name.endsWith('.json') ? [] : Object.keys(exports);
  const named = keys
    .filter((key) => key !== 'default' && /^[a-z_$][\w$]*$/i.test(key))
    .map((key) => `const $${key} = all.${key}; export { $${key} as ${key} };`);
  return `const all = ${loaderCode}.exportsOf(${JSON.stringify(name)}); export default all; ${named.join('')}`;
}

/** Returns the source with the code that sets `import.meta`. */
export const prepareModule = (text: string, url: string, prefix = ''): string =>
  registerSource(
    text,
    url,
    `${prefix}${loaderCode}.fillMeta(import.meta, ${JSON.stringify(url)});`,
  );

export const importModule = (specifier: string): unknown =>
  evalScript(`import(${JSON.stringify(specifier)})`, 'node:main');

Object.defineProperty(globalThis, Symbol.for('node.loader'), { value: loader });
hooks.resolveModule = resolveModule;
hooks.loadModule = (name) => {
  if (name.startsWith('node:')) return wrapExports(name);
  moduleLoading.isActive = true;
  const file = fileOf(name);
  const text = readSource(file);
  return compileCommonJs(text, file, formatOf(file))
    ? wrapExports(file)
    : prepareModule(text, name);
};
