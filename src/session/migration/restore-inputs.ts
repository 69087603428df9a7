/** Creates inputs that restore objects and files from a session's record. */
import type { ApiObject } from '../../api/object.ts';
import type { Input } from '../../world/inputs/input.ts';
import type { UsersState } from './session-record.ts';
import { manifestPrefix, parseFileName } from './recorded-files.ts';

/** The run number of the restoring script. No other script uses it. */
const restoringRun = -2;

/** The session may end as a user without rights. The administrator is used if it still works. */
const chooseUser = `kubectl='kubectl --user=kubernetes-admin'
$kubectl auth can-i -q '*' '*' || kubectl=kubectl`;

/** The kinds to create first, because other objects depend on them. */
const first = ['Namespace', 'CustomResourceDefinition', 'StorageClass', 'ConfigMap', 'Secret'];
const rank = ({ kind }: ApiObject): number =>
  first.includes(kind) ? first.indexOf(kind) : first.length;

/** Returns ordinary inputs, so that the history stays replayable. They delete nothing. */
export function restoreInputs({ objects, files, attributes }: UsersState): Input[] {
  const clusters = [...new Set(objects.map(({ cluster }) => cluster))];
  const manifests = clusters.map((name) => {
    const items = objects
      .flatMap(({ cluster, ...object }) => (cluster === name ? object : []))
      .toSorted((a, b) => rank(a) - rank(b));
    return [pathFor(name), JSON.stringify({ apiVersion: 'v1', kind: 'List', items })] as const;
  });
  const lines = clusters.flatMap((name) => [
    name === undefined ? chooseUser : `kubectl='kubectl --context=${name}'`,
    `$kubectl apply -f ${pathFor(name)}`,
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
export const isRestoringCommand = (line: string): boolean =>
  line.includes(`apply -f ${manifestPrefix}`);

const pathFor = (cluster: string | undefined): string =>
  `${manifestPrefix}${cluster === undefined ? '' : `-${cluster}`}.json`;
