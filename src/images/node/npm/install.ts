/** `npm install`, `ci`, `uninstall` and `prune`. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { npmError, usageError } from './errors.ts';
import { lockNameOf, lockProblems, readLock, resolveTree, writeLock } from './lock-file.ts';
import {
  type Changes,
  checkAvailable,
  includedDependencies,
  updateModules,
} from './node-modules.ts';
import { dependenciesOf, type Dependency, dependencyFields, type Project } from './project.ts';
import { findPackage } from './registry.ts';
import { runScripts } from './scripts.ts';

const installScripts = ['preinstall', 'install', 'postinstall', 'prepare'];

export function* install(project: Project, specs: readonly string[]): Coroutine {
  if (specs.some((spec) => spec !== '.')) {
    const manifest = project.readJson('package.json') ?? {};
    const added = specs.map((spec) => parseSpec(project, manifest, spec));
    const names = added.map(({ name }) => name);
    return yield* replaceDependencies(project, names, added);
  }
  const manifest = project.requireManifest();
  const usesLock = project.settings.isOn('package-lock', true);
  const lock = usesLock ? project.readJson(lockNameOf(project)) : undefined;
  const wanted = includedDependencies(project, manifest);
  checkAvailable(project, wanted, lock ?? {});
  const changes = yield* applyChanges(project, wanted);
  if (usesLock && (lock === undefined || lockProblems(lock, manifest).length > 0))
    writeLock(project, manifest);
  yield* finishInstall(project, manifest, changes);
}

export function* cleanInstall(project: Project): Coroutine {
  const lock = project.readJson(lockNameOf(project));
  if (lock === undefined)
    throw usageError(
      'The `npm ci` command can only install with an existing package-lock.json.',
      'Run `npm install` to generate one.',
    );
  const manifest = project.requireManifest();
  const problems = lockProblems(lock, manifest);
  if (problems.length > 0)
    throw usageError(
      '`npm ci` can only install packages when your package.json and package-lock.json are in sync.',
      'Run `npm install` to update the lock file.',
      '',
      ...problems,
    );
  const wanted = includedDependencies(project, manifest);
  checkAvailable(project, wanted, lock);
  // The folder itself may be a volume.
  for (const name of project.process.files.list(project.pathOf('node_modules')) ?? [])
    project.remove(`node_modules/${name}`);
  yield* finishInstall(project, manifest, yield* applyChanges(project, wanted));
}

export function* uninstall(project: Project, names: readonly string[]): Coroutine {
  if (names.length === 0) throw npmError(['Must provide a package name to remove']);
  yield* replaceDependencies(project, names, []);
}

export function* prune(project: Project): Coroutine {
  const wanted = includedDependencies(project, project.requireManifest());
  printSummary(project, yield* applyChanges(project, wanted));
}

function* finishInstall(project: Project, manifest: JsonObject, changes: Changes): Coroutine {
  const { settings } = project;
  if (!settings.isOn('ignore-scripts') && !settings.isOn('package-lock-only'))
    yield* runScripts(project, manifest, installScripts);
  printSummary(project, changes);
}

/** Parses `NAME` or `NAME@RANGE`. Without a range, that of package.json stays. */
function parseSpec({ settings }: Project, manifest: JsonObject, spec: string): Dependency {
  const [, name = spec, given] = /^(.[^@]*)@(.+)$/.exec(spec) ?? [];
  const known = dependenciesOf(manifest).find((one) => one.name === name);
  const one = { name, range: given ?? known?.range ?? 'latest', isNamed: true };
  if (settings.isOn('save-dev')) return { ...one, field: 'devDependencies' };
  if (settings.isOn('save-optional')) return { ...one, field: 'optionalDependencies' };
  return { ...one, field: (!settings.isOn('save-prod') && known?.field) || 'dependencies' };
}

function* replaceDependencies(
  project: Project,
  names: readonly string[],
  added: readonly Dependency[],
): Coroutine {
  const { settings } = project;
  const before = project.readJson('package.json');
  const kept = dependenciesOf(before ?? {}).filter(({ name }) => !names.includes(name));
  const wanted = includedDependencies(project, manifestWith({}, [...kept, ...added])).map(
    (one) => added.find(({ name }) => name === one.name) ?? one,
  );
  if (added.length > 0) checkAvailable(project, wanted, {});
  const changes = yield* applyChanges(project, wanted, names);
  const prefix = settings.isOn('save-exact') ? '' : '^';
  const saved = added.map((one) => {
    const version = findPackage(project, one)?.lock.version;
    return version === undefined ? one : { ...one, range: prefix + version };
  });
  if (settings.isOn('save', true) && !settings.isOn('global') && (before || added.length > 0)) {
    const manifest = manifestWith(before ?? {}, [...kept, ...saved]);
    project.writeJson('package.json', manifest);
    if (settings.isOn('package-lock', true)) writeLock(project, manifest);
  }
  printSummary(project, changes);
}

function manifestWith(manifest: JsonObject, dependencies: readonly Dependency[]): JsonObject {
  const sorted = dependencies.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const changed = { ...manifest };
  for (const field of dependencyFields) {
    const entries = sorted.filter((one) => one.field === field).map((one) => [one.name, one.range]);
    changed[field] = entries.length > 0 ? (Object.fromEntries(entries) as JsonObject) : undefined;
  }
  return changed;
}

/** @param named the packages on the command line. Other global packages stay. */
function* applyChanges(
  project: Project,
  wanted: readonly Dependency[],
  named: readonly string[] = [],
): Coroutine<Changes> {
  const { settings } = project;
  if (settings.isOn('package-lock-only')) return { added: 0, removed: 0 };
  const tree = resolveTree(project, wanted, readLock(project));
  const installed = named.map((name): Dependency => {
    const range = project.versionIn(`node_modules/${name}`) ?? 'latest';
    return { name, range, field: 'dependencies' };
  });
  const affected = settings.isOn('global') ? resolveTree(project, installed, {}) : undefined;
  return yield* updateModules(project, wanted, tree, (folder) => affected?.has(folder) ?? true);
}

function printSummary(project: Project, changes: Changes): void {
  const { site, startedAt } = project.process;
  const parts = (['added', 'removed'] as const)
    .filter((verb) => changes[verb] > 0)
    .map((verb) => `${verb} ${changes[verb]} package${changes[verb] === 1 ? '' : 's'}`);
  const ms = Math.round(site.now - startedAt);
  const time = ms < 1000 ? `${ms}ms` : `${Math.round(ms / 1000)}s`;
  project.log(`\n${parts.join(', and ') || 'up to date'} in ${time}\n`);
}
