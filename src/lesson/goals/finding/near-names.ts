/** Finds the object or the file that the learner probably meant to be the missing one. */
import type { ApiObject } from '../../../api/object.ts';
import { editDistance } from '../../../lib/suggestions.ts';
import type { Subject } from './finding.ts';

const maxNameLength = 100;

/** The kinds that beginners create in place of each other. */
const relatedKinds: readonly (readonly string[])[] = [
  ['Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'],
  ['ConfigMap', 'Secret'],
  ['Role', 'ClusterRole'],
  ['RoleBinding', 'ClusterRoleBinding'],
];

/** Whether two names are equal but for case, punctuation or a typo. `web-1` is not near `web-2`. */
export function isNearName(one: string, other: string): boolean {
  if (Math.max(one.length, other.length) > maxNameLength) return false;
  const [a = '', b = ''] = [one, other].map((name) => name.toLowerCase().replaceAll(/[-_.]/g, ''));
  if (a === b) return true;
  const stem = (name: string): string => name.replace(/(\d+|-[a-z])(\.\w+)?$/, '#');
  const length = Math.min(a.length, b.length);
  if (stem(one) === stem(other) || length < 3) return false;
  const isShuffled = a.split('').sort().join('') === b.split('').sort().join('');
  return editDistance(a, b) <= (isShuffled || length > 7 ? 2 : 1);
}

export const subjectOfObject = ({ kind, metadata }: ApiObject, cluster?: string): Subject => ({
  kind,
  name: metadata.name,
  namespace: metadata.namespace || undefined,
  cluster,
});

/** Returns the candidate that differs from an object only in its place, its name, or its kind. */
export function findNearObject(
  wanted: Subject,
  candidates: readonly Subject[],
): Subject | undefined {
  const { kind = '', name } = wanted;
  const isInPlace = ({ namespace, cluster }: Subject): boolean =>
    cluster === wanted.cluster &&
    (!namespace || !wanted.namespace || namespace === wanted.namespace);
  const ofKind = candidates.filter((each) => each.kind === kind);
  const elsewhere = ofKind.find((each) => each.name === (name ?? each.name) && !isInPlace(each));
  if (name === undefined) return ofKind.some(isInPlace) ? undefined : elsewhere;
  const related = relatedKinds
    .find((group) => group.includes(kind))
    ?.filter((each) => each !== kind);
  return (
    elsewhere ??
    ofKind.find(
      (each) => isInPlace(each) && each.name !== name && isNearName(each.name ?? '', name),
    ) ??
    candidates.find(
      (each) => each.name === name && isInPlace(each) && related?.includes(each.kind ?? ''),
    )
  );
}

/** Returns the path that differs from a missing one by a typo, its extension or its directory. */
export function findNearPath(wanted: string, paths: readonly string[]): string | undefined {
  const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
  const stemOf = (path: string): string => path.replace(/(\.(txt|ya?ml))+$/, '');
  return paths.find(
    (path) =>
      path !== wanted &&
      (isNearName(path, wanted) ||
        path === stemOf(wanted) ||
        path === `${wanted}.txt` ||
        path === nameOf(wanted) ||
        nameOf(path) === wanted),
  );
}
