/** Finds the file that `require` or `import` names. */
import { callHost } from '../engine.ts';
import { nodeError, notSimulated } from '../errors.ts';
import { readSource } from './sources.ts';

interface PackageJson {
  readonly type?: string;
  readonly main?: unknown;
  readonly exports?: unknown;
  readonly imports?: unknown;
}

type Condition = 'require' | 'import';

const packages = new Map<string, PackageJson | undefined>();
/** The package whose absence has caused each error. */
export const missingPackages = new WeakMap<object, string>();

// The host normalizes paths, much faster than the module `path` does.
const typeOf = (path: string): string | undefined => callHost('fileType', path);
const realFile = (path: string): string | undefined =>
  typeOf(path) === 'file' ? callHost<string>('realPath', path) : undefined;
export const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
const isPath = (name: string): boolean => /^(\/|\.\.?(\/|$))/.test(name);
const join = (directory: string, name: string): string =>
  name.startsWith('/') ? name : `${directory === '/' ? '' : directory}/${name}`;

export function readJson(file: string): unknown {
  const text = readSource(file);
  try {
    return JSON.parse(text);
  } catch (error) {
    // oxlint-disable-next-line preserve-caught-error -- the cause would print the message twice
    throw new SyntaxError(`${file}: ${(error as Error).message}`);
  }
}

function packageIn(directory: string): PackageJson | undefined {
  if (!packages.has(directory)) {
    const file = realFile(join(directory, 'package.json'));
    packages.set(directory, file === undefined ? file : (readJson(file) as PackageJson));
  }
  return packages.get(directory);
}

/** Returns the nearest directory with a package.json. */
const scopeOf = (directory: string): string =>
  directory === '/' || directory.endsWith('/node_modules') || packageIn(directory)
    ? directory
    : scopeOf(directoryOf(directory));

/** Returns `module`, `commonjs` or `json`, or undefined if the syntax decides. */
export function formatOf(file: string): string | undefined {
  const extension = file.slice(file.lastIndexOf('.') + 1);
  if (/^[cm]?ts$/.test(extension)) throw notSimulated('TypeScript');
  if (extension === 'json') return 'json';
  if (extension === 'mjs') return 'module';
  return extension === 'cjs' ? 'commonjs' : packageIn(scopeOf(directoryOf(file)))?.type;
}

const withExtension = (path: string): string | undefined =>
  realFile(path) ?? realFile(`${path}.js`) ?? realFile(`${path}.json`);

function mainOf(directory: string): string | undefined {
  const main = packageIn(directory)?.main;
  const named = typeof main === 'string' && join(directory, main);
  return (
    (named && (withExtension(named) ?? withExtension(`${named}/index`))) ||
    withExtension(`${directory}/index`)
  );
}

const fileOrMain = (path: string): string | undefined => withExtension(path) ?? mainOf(path);

function chooseTarget(target: unknown, condition: Condition): string | undefined {
  if (typeof target === 'string') return target;
  return Object.entries(target ?? {})
    .filter(([key]) => Array.isArray(target) || [condition, 'node', 'default'].includes(key))
    .map(([, choice]) => chooseTarget(choice, condition))
    .find((choice) => choice !== undefined);
}

/** Looks up a name in the `exports` or `imports` of a package. */
function mapName(map: unknown, name: string, condition: Condition): string | undefined {
  const entries = Object.entries(map ?? {}).filter(([key]) => /^[.#]/.test(key));
  if (entries.length === 0) return name === '.' ? chooseTarget(map, condition) : undefined;
  const exact = entries.find(([key]) => key === name);
  if (exact) return chooseTarget(exact[1], condition);
  for (const [key, target] of entries.sort(([a], [b]) => b.indexOf('*') - a.indexOf('*'))) {
    const [start = '', end] = key.split('*');
    if (end !== undefined && name.startsWith(start) && name.endsWith(end))
      return chooseTarget(target, condition)
        ?.split('*')
        .join(name.slice(start.length, name.length - end.length));
  }
  return undefined;
}

const packageNameOf = (name: string): string =>
  name.split('/', name.startsWith('@') ? 2 : 1).join('/');

export function lookupPaths(directory: string): string[] {
  const own = directory.endsWith('/node_modules') ? [] : [join(directory, 'node_modules')];
  return directory === '/' ? own : [...own, ...lookupPaths(directoryOf(directory))];
}

function findInPackages(name: string, folder: string, condition: Condition): string | undefined {
  const packageName = packageNameOf(name);
  const root = join(folder, packageName);
  const subpath = `.${name.slice(packageName.length)}`;
  const exports = packageIn(root)?.exports;
  if (!exports)
    return (condition === 'import' && subpath !== '.' ? realFile : fileOrMain)(join(folder, name));
  const target = mapName(exports, subpath, condition);
  if (target !== undefined) return realFile(join(root, target));
  const message = `Package subpath '${subpath}' is not defined by "exports" in ${root}/package.json`;
  throw nodeError('ERR_PACKAGE_PATH_NOT_EXPORTED', message);
}

function find(name: string, directory: string, condition: Condition): string | undefined {
  if (isPath(name)) return (condition === 'import' ? realFile : fileOrMain)(join(directory, name));
  if (name.startsWith('#')) {
    const scope = scopeOf(directory);
    const target = mapName(packageIn(scope)?.imports, name, condition);
    return target && find(target, scope, condition);
  }
  const shared = (condition === 'require' && process.env['NODE_PATH']?.split(':')) || [];
  for (const folder of [...lookupPaths(directory), ...shared]) {
    const file = folder && typeOf(folder) && findInPackages(name, folder, condition);
    if (file) return file;
  }
  return undefined;
}

function notFound(error: Error, name: string, directory: string): Error {
  const isOwn = isPath(name) || name.startsWith('#') || fileOrMain(join(directory, name));
  if (!isOwn) missingPackages.set(error, packageNameOf(name));
  return error;
}

export function resolveRequire(
  name: string,
  directory: string,
  requireStack: readonly string[],
): string {
  const file = find(name, directory, 'require');
  if (file !== undefined) return file;
  const stack = requireStack.length > 0 ? ['\nRequire stack:', ...requireStack].join('\n- ') : '';
  const error = nodeError('MODULE_NOT_FOUND', `Cannot find module '${name}'${stack}`);
  throw notFound(Object.assign(error, { requireStack }), name, directory);
}

/** @param name an absolute path, or a name in a package. */
export function resolveImport(name: string, parent: string): string {
  const file = find(name, directoryOf(parent), 'import');
  if (file !== undefined) return file;
  const origin = `imported from ${parent}`;
  if (isPath(name) && typeOf(name) === 'directory')
    throw nodeError(
      'ERR_UNSUPPORTED_DIR_IMPORT',
      `Directory import '${name}' is not supported resolving ES modules ${origin}`,
    );
  const missing = isPath(name) ? `module '${name}'` : `package '${packageNameOf(name)}'`;
  const meant = isPath(name) && withExtension(name);
  const hint = meant ? `\nDid you mean to import "${meant}"?` : '';
  throw notFound(
    nodeError('ERR_MODULE_NOT_FOUND', `Cannot find ${missing} ${origin}${hint}`),
    name,
    directoryOf(parent),
  );
}
