/** Reads and writes package-lock.json. */
import { isCompatibleRange, parseConstraint } from '../../../lib/formats/semver.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { foldersNeededBy, layOut, type PackageTree } from './package-tree.ts';
import {
  dependenciesOf,
  type Dependency,
  dependencyFields,
  objectOf,
  type Project,
  stringsOf,
} from './project.ts';
import { findPackage } from './registry.ts';

export const lockNameOf = (project: Project): string =>
  project.has('npm-shrinkwrap.json') ? 'npm-shrinkwrap.json' : 'package-lock.json';

/** Returns a package's version in a lock file of any format. */
const lockedVersion = (lock: JsonObject, name: string): string | undefined =>
  stringsOf(
    objectOf(lock['packages'])[`node_modules/${name}`] ?? objectOf(lock['dependencies'])[name],
  ).get('version');

/** Returns why a lock file does not cover a dependency. */
function lockProblem(lock: JsonObject, { name, range, field }: Dependency): string | undefined {
  // Our own lock file may lack the package, or have a version outside of the range.
  if (objectOf(objectOf(objectOf(lock['packages'])[''])[field])[name] === range) return undefined;
  const version = lockedVersion(lock, name);
  if (version === undefined) return `Missing: ${name}@${range} from lock file`;
  if (parseConstraint(range) === undefined || isCompatibleRange(range, version)) return undefined;
  return `Invalid: lock file's ${name}@${version} does not satisfy ${name}@${range}`;
}

export const lockProblems = (lock: JsonObject, manifest: JsonObject): readonly string[] =>
  dependenciesOf(manifest).flatMap((one) => lockProblem(lock, one) ?? []);

/** Returns the project's lock file. It is empty if there is none, or if the settings ignore it. */
export const readLock = (project: Project): JsonObject =>
  (project.settings.isOn('package-lock', true) && project.readJson(lockNameOf(project))) || {};

/** Returns the version that a lock file has for a dependency, unless package.json has outgrown it. */
export const pinnedVersion = (lock: JsonObject, one: Dependency): string | undefined =>
  one.isNamed || lockProblem(lock, one) ? undefined : lockedVersion(lock, one.name);

/** Chooses the versions and the folders of some dependencies, and of all that they need. */
export const resolveTree = (
  project: Project,
  wanted: readonly Dependency[],
  lock: JsonObject,
): PackageTree =>
  layOut(wanted.flatMap((one) => findPackage(project, one, pinnedVersion(lock, one)) ?? []));

export function writeLock(project: Project, manifest: JsonObject): void {
  const all = dependenciesOf(manifest);
  const tree = resolveTree(project, all, readLock(project));
  const inProduction = foldersNeededBy(
    tree,
    all.flatMap(({ name, field }) => (field === 'devDependencies' ? [] : name)),
  );
  const ownFields = ['name', 'version', 'license', ...dependencyFields.toSorted()];
  const packages: Record<string, JsonObject> = {
    '': Object.fromEntries(ownFields.map((field) => [field, manifest[field]])),
  };
  for (const [folder, one] of tree)
    packages[folder] = inProduction.has(folder) ? one.lock : { ...one.lock, dev: true };
  const { name = project.folderName, version } = manifest;
  const lock = { name, version, lockfileVersion: 3, requires: true, packages };
  project.writeJson(lockNameOf(project), lock);
}
