/** Finds the object or the file that the learner probably meant to be the missing one. */
import type { ApiObject } from '../../../api/object.ts';
import { mayMean } from '../../../lib/near-miss.ts';
import type { Subject } from './finding.ts';

/** The kinds that beginners create in place of each other. */
const relatedKinds: readonly (readonly string[])[] = [
  ['Pod', 'Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'],
  ['ConfigMap', 'Secret'],
  ['Role', 'ClusterRole'],
  ['RoleBinding', 'ClusterRoleBinding'],
];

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
      (each) => isInPlace(each) && each.name !== name && mayMean(each.name ?? '', name),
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
      // `a.csr` is on the way to `a.crt`, and no typo.
      !(path.endsWith('.csr') && wanted.endsWith('.crt')) &&
      (mayMean(path, wanted) ||
        path === stemOf(wanted) ||
        path === `${wanted}.txt` ||
        path === nameOf(wanted) ||
        nameOf(path) === wanted),
  );
}
