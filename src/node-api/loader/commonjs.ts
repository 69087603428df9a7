/** CommonJS modules, and the built-in module `module`. */
import path from 'path';
import { fileURLToPath } from '../builtins/file-url.ts';
import { evalModule, promiseState } from '../engine.ts';
import { invalidType, nodeError } from '../errors.ts';
import { moduleLoading } from '../event-loop.ts';
import { errorPositions } from '../stack/trace.ts';
import { builtinModules, isBuiltin, loadBuiltin } from './builtins.ts';
import { directoryOf, formatOf, lookupPaths, readJson, resolveRequire } from './resolve.ts';
import { readSource, runSource, sourceLine, syntaxErrorOf } from './sources.ts';

type ModuleBody = (exports: unknown, require: unknown, module: Module, ...paths: string[]) => void;

const wrapper = '(function (exports, require, module, __filename, __dirname) {';
const importStatement = /(^|;)\s*import[\s{*'"]/m;
const otherModuleSyntax = /(^|;)\s*export\b|\bimport\.meta\b|\bawait\b/m;

const cache = Object.create(null) as Record<string, Module>;
let main: Module | undefined;

/** Returns undefined for an ES module. */
export function compileCommonJs(
  text: string,
  file: string,
  format: string | undefined,
): ModuleBody | undefined {
  if (format === 'module') return undefined;
  if (format === 'json') return (_, __, module) => void (module.exports = readJson(file));
  try {
    return runSource(text, file, wrapper, '\n})') as ModuleBody;
  } catch (wrapped) {
    if (format !== 'commonjs' && (importStatement.test(text) || otherModuleSyntax.test(text)))
      return undefined;
    // The wrapper's braces would hide a missing or an extra one.
    const error = syntaxErrorOf(text, file);
    if (error === undefined || error.message.startsWith('return ')) throw wrapped;
    const position = errorPositions.get(error);
    if (position && importStatement.test(sourceLine(position) ?? '')) {
      const message = 'Cannot use import statement outside a module';
      Object.assign(error, { message, stack: error.stack?.replace(error.message, message) });
    }
    throw error;
  }
}

function requireEsModule(file: string): unknown {
  try {
    const result = evalModule(`export * as all from ${JSON.stringify(file)}`, 'node:require');
    if (promiseState(result) < 0) return (result as { all: unknown }).all;
  } catch (error) {
    moduleLoading.deliveredErrors.add(error);
    throw error;
  }
  throw nodeError(
    'ERR_REQUIRE_ASYNC_MODULE',
    'require() cannot be used on an ESM graph with top-level await. Use import() instead.',
  );
}

const requireStackOf = (module: Module | undefined): string[] =>
  module ? [module.filename, ...requireStackOf(module.parent)] : [];

function resolveFrom(module: Module, name: unknown): string {
  if (typeof name !== 'string') throw invalidType('id', 'string', name);
  if (name.startsWith('node:') || isBuiltin(name)) return name;
  return resolveRequire(name, module.path, requireStackOf(module));
}

const requireFor = (module: Module): unknown =>
  Object.assign((name: string) => module.require(name), {
    resolve: (name: string) => resolveFrom(module, name),
    cache,
    main,
  });

function load(module: Module, compiled?: ModuleBody): Module {
  const { filename: file, exports } = module;
  cache[file] = module;
  try {
    const body = compiled ?? compileCommonJs(readSource(file), file, formatOf(file));
    if (body) body.call(exports, exports, requireFor(module), module, file, module.path);
    else module.exports = requireEsModule(file);
    module.loaded = true;
    return module;
  } finally {
    if (!module.loaded) delete cache[file];
  }
}

export class Module {
  static readonly Module = Module;
  static readonly builtinModules = builtinModules;
  static readonly isBuiltin = isBuiltin;
  static readonly createRequire = (file: string | URL): unknown =>
    requireFor(new Module(String(file).startsWith('/') ? String(file) : fileURLToPath(file)));

  id: string;
  readonly path: string;
  exports: unknown = {};
  readonly filename: string;
  loaded = false;
  readonly parent: Module | undefined;
  readonly #resolved = new Map<string, string>();

  constructor(file: string, parent?: Module) {
    this.id = this.filename = file;
    this.path = directoryOf(file);
    this.parent = parent;
  }

  static runMain(file: string, compiled: ModuleBody): void {
    main = Object.assign(new Module(file), { id: '.' });
    load(main, compiled);
  }

  get paths(): string[] {
    return lookupPaths(this.path);
  }

  require(name: string): unknown {
    const file = this.#resolved.get(name) ?? resolveFrom(this, name);
    this.#resolved.set(name, file);
    if (!file.startsWith('/')) return loadBuiltin(file);
    return (cache[file] ?? load(new Module(file, this))).exports;
  }
}

/** Defines `require` and the built-in modules as globals, for code that has no file. */
export function exposeCommonJs(name: string): void {
  const module = new Module(path.resolve(name));
  for (const builtin of builtinModules) Reflect.set(globalThis, builtin, loadBuiltin(builtin));
  const { exports } = module;
  Object.assign(globalThis, {
    module,
    exports,
    require: requireFor(module),
    __filename: name,
    __dirname: '.',
  });
}
