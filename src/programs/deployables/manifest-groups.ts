/** Decides which plain manifests are applied together. */
import { groupFiles } from '../../lib/import/listing.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { ManifestFile } from './manifest-files.ts';
import {
  distinct,
  groupKindOf,
  isCrd,
  isWorkload,
  kindDefinedBy,
  kindOf,
  namespaceOf,
  objectNameOf,
  referenceTo,
} from './objects.ts';
import { isAside, joinPath, nameOf } from './paths.ts';

export interface ManifestGroup {
  /** The folder of the files, or the only file. */
  readonly path: string;
  readonly files: readonly ManifestFile[];
  /** Whether it is a file that defines objects of its folder once more. */
  readonly isAlternative?: true;
}

export const objectsOf = (files: readonly ManifestFile[]): JsonObject[] =>
  files.flatMap(({ objects }) => objects);

/** Whether a file installs an Ingress controller. It would collide with that of a cluster. */
export const isAddOn = ({ objects }: ManifestFile): boolean =>
  objects.some((each) => kindOf(each) === 'IngressClass') &&
  !objects.some((each) => isCrd(each) || kindOf(each) === 'Ingress') &&
  objects.some(isWorkload);

const deployFolder = /^\.?(k8s|kube|kubernetes|manifests?|deploy(ments?)?|yamls?)([-_].*)?$/i;
const environmentFolder = /^(dev|development|local|qa|stage|staging|prod|production|v\d+)$/i;

/** Groups the manifests in a folder and below it. Subfolders join if they are parts of one application. */
export function groupManifests(files: readonly ManifestFile[], folder = ''): ManifestGroup[] {
  const start = folder === '' ? 0 : folder.length + 1;
  const byChild = groupFiles(files, ({ path }) => [
    /^[^/]*(?=\/)/.exec(path.slice(start))?.[0] ?? '',
  ]);
  const [own, ...alternatives] = groupsInFolder(byChild.get('') ?? [], folder);
  const children = [...byChild]
    .filter(([name]) => name !== '')
    .map(([name, inside]) => ({ name, groups: groupManifests(inside, joinPath(folder, name)) }));
  const all = [...(own ? [own] : []), ...children.flatMap(({ groups }) => groups)];
  // Each dropped folder is an application of its own.
  if (folder === '') return [...all, ...alternatives];
  const parts = children
    .filter(({ name }) => !environmentFolder.test(name) && !isAside(`/${name}`))
    .flatMap(({ groups }) => {
      const main = groups.filter(({ isAlternative }) => isAlternative !== true);
      return main.length === 1 ? main : [];
    });
  if (own) parts.unshift(own);
  const joined = deployFolder.test(nameOf(folder)) ? parts : connected(parts);
  const together = joined.flatMap((part) => part.files);
  if (joined.length < 2 || hasDuplicates(joined)) return [...all, ...alternatives];
  const rest = all.filter((group) => !joined.includes(group));
  return [{ path: folder, files: together }, ...rest, ...alternatives];
}

/** Returns the files that go together, and then each file that defines one of their objects again. */
function groupsInFolder(files: readonly ManifestFile[], folder: string): ManifestGroup[] {
  const workloadsIn = ({ objects }: ManifestFile): number => objects.filter(isWorkload).length;
  const taken = new Set<string>();
  const alternatives = files
    .toSorted((a, b) => workloadsIn(b) - workloadsIn(a) || a.path.length - b.path.length)
    .filter(({ objects }) => {
      const ids = idsOf(objects, (each) => `${namespaceOf(each)}/${referenceTo(each)}`);
      if (ids.some((id) => taken.has(id))) return true;
      for (const id of ids) taken.add(id);
      return false;
    });
  const main = files.filter((file) => !alternatives.includes(file));
  const [first] = main;
  if (first === undefined) return [];
  return [
    { path: main.length === 1 ? first.path : folder, files: main },
    ...alternatives
      .filter((file) => workloadsIn(file) > 0)
      .map((file) => ({ path: file.path, files: [file], isAlternative: true as const })),
  ];
}

/** Many files repeat their Namespace, which does no harm. */
const idsOf = (objects: readonly JsonObject[], idOf: (object: JsonObject) => string): string[] =>
  objects.filter((each) => kindOf(each) !== 'Namespace').map(idOf);

/** The same names in two namespaces are two versions of an application, so namespaces do not count. */
function hasDuplicates(groups: readonly ManifestGroup[]): boolean {
  const ids = groups.flatMap(({ files }) => [...new Set(idsOf(objectsOf(files), referenceTo))]);
  return new Set(ids).size < ids.length;
}

const referredKinds =
  /^(Namespace|Service|ConfigMap|Secret|ServiceAccount|PersistentVolumeClaim|StorageClass)$/;

/** Returns the groups that name an object or a kind of another, or are named by one. */
function connected(groups: readonly ManifestGroup[]): ManifestGroup[] {
  if (groups.length < 2) return [];
  const definers = groupFiles(groups, ({ files }) =>
    distinct(
      objectsOf(files).flatMap((object) => {
        if (isCrd(object)) return kindDefinedBy(object);
        return referredKinds.test(kindOf(object)) ? objectNameOf(object) : [];
      }),
    ),
  );
  const found = new Set<ManifestGroup>();
  for (const group of groups) {
    for (const word of wordsOf(group)) {
      const others = definers.get(word) ?? [];
      if (others.length > 0 && !others.includes(group))
        for (const each of [group, ...others]) found.add(each);
    }
  }
  return groups.filter((group) => found.has(group));
}

/** Returns the kinds of a group's objects, and the words in their fields. */
function wordsOf({ files }: ManifestGroup): ReadonlySet<string> {
  const objects = objectsOf(files).filter((each) => !isCrd(each));
  const values = JSON.stringify(objects).replaceAll(/"[\w./-]*":/g, '');
  return new Set([...objects.map(groupKindOf), ...(values.match(/[\w-]+/g) ?? [])]);
}
