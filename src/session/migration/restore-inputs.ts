/** Creates inputs that restore objects and files from a session's saved state. */
import type { ApiObject } from '../../api/object.ts';
import type { Input } from '../../world/inputs/input.ts';
import type { UsersState } from './saved-state.ts';
import { manifestPrefix, parseFileName } from './recorded-files.ts';

/** The run number of the restoring script. No other script uses it. */
export const restoringRun = -2;

/** The session may end as a user without rights. The administrator is used if it still works. */
const chooseUser = `kubectl='kubectl --user=kubernetes-admin'
$kubectl auth can-i -q '*' '*' || kubectl=kubectl`;

/** The kinds to create first, because other objects depend on them. */
const first = ['Namespace', 'CustomResourceDefinition', 'StorageClass', 'ConfigMap', 'Secret'];
const rank = ({ kind }: ApiObject): number =>
  first.includes(kind) ? first.indexOf(kind) : first.length;

/** Returns each cluster's objects as a List. */
export const listsOf = (
  objects: UsersState['objects'],
): (readonly [cluster: string | undefined, list: object])[] =>
  [...new Set(objects.map(({ cluster }) => cluster))].map((name) => {
    const items = objects
      .flatMap(({ cluster, ...object }) => (cluster === name ? object : []))
      .toSorted((a, b) => rank(a) - rank(b));
    return [name, { apiVersion: 'v1', kind: 'List', items }];
  });

/**
 * Returns ordinary inputs, so that the history stays replayable. They delete nothing.
 * @param command the one of kubectl that gets the objects.
 */
export function restoreInputs(
  { objects, files, attributes }: UsersState,
  command = 'apply',
): Input[] {
  const lists = listsOf(objects);
  const manifests = lists.map(([name, list]) => [pathFor(name), JSON.stringify(list)] as const);
  const lines = lists.flatMap(([name]) => [
    name === undefined ? chooseUser : `kubectl='kubectl --context=${name}'`,
    `$kubectl ${command} -f ${pathFor(name)}`,
  ]);
  return [
    ...Object.entries(files).map(([name, text]): Input => ({
      type: 'file',
      ...parseFileName(name),
      text,
      ...(attributes && { attributes: attributes[name] ?? {} }),
    })),
    ...manifests.map(([path, text]) => ({ type: 'file', path, text }) as const),
    ...(lines.length === 0
      ? []
      : [{ type: 'script', run: restoringRun, script: lines.join('\n') } as const]),
  ];
}

/** Whether a command line is that of the restoring script. */
export const isRestoringCommand = (line: string): boolean => line.includes(` -f ${manifestPrefix}`);

const pathFor = (cluster: string | undefined): string =>
  `${manifestPrefix}${cluster === undefined ? '' : `-${cluster}`}.json`;
