/** Reads and writes package-lock.json. */
import { isCompatibleRange, parseConstraint } from '../../../lib/formats/semver.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { dependenciesOf, dependencyFields, objectOf, type Project, stringsOf } from './project.ts';
import { withDependencies } from './registry.ts';

export const lockNameOf = (project: Project): string =>
  project.has('npm-shrinkwrap.json') ? 'npm-shrinkwrap.json' : 'package-lock.json';

/** Returns a package's version in a lock file of any format. */
export const lockedVersion = (lock: JsonObject, name: string): string | undefined =>
  stringsOf(
    objectOf(lock['packages'])[`node_modules/${name}`] ?? objectOf(lock['dependencies'])[name],
  ).get('version');

/** Returns a line for each dependency that a lock file does not cover. */
export function lockProblems(lock: JsonObject, manifest: JsonObject): readonly string[] {
  const recorded = objectOf(objectOf(lock['packages'])['']);
  return dependenciesOf(manifest).flatMap(({ name, range, field }) => {
    // Our own lock file may lack the package, or have a version outside of the range.
    if (objectOf(recorded[field])[name] === range) return [];
    const version = lockedVersion(lock, name);
    if (version === undefined) return `Missing: ${name}@${range} from lock file`;
    if (parseConstraint(range) === undefined || isCompatibleRange(range, version)) return [];
    return `Invalid: lock file's ${name}@${version} does not satisfy ${name}@${range}`;
  });
}

export function writeLock(project: Project, manifest: JsonObject): void {
  const all = dependenciesOf(manifest);
  const inProduction = withDependencies(all.filter(({ field }) => field !== 'devDependencies'));
  const ownFields = ['name', 'version', 'license', ...dependencyFields.toSorted()];
  const packages: Record<string, JsonObject> = {
    '': Object.fromEntries(ownFields.map((field) => [field, manifest[field]])),
  };
  for (const one of withDependencies(all))
    packages[one.folder] = inProduction.includes(one) ? one.lock : { ...one.lock, dev: true };
  const { name = project.folderName, version } = manifest;
  const lock = { name, version, lockfileVersion: 3, requires: true, packages };
  project.writeJson(lockNameOf(project), lock);
}
