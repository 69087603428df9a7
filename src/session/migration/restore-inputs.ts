/** Creates inputs that restore the objects and files that are missing after a replay. */
import type { ApiObject } from '../../api/object.ts';
import type { SessionRecord } from '../session-file.ts';
import type { SessionDifference } from './difference.ts';
import type { Input } from '../../world/inputs/input.ts';
import { nameOf } from './session-record.ts';

/** The run number of the restoring script. No other script uses it. */
export const restoringRun = -2;
const path = '/tmp/as-it-was.json';

/** The kinds to create first, because other objects depend on them. */
const first = ['Namespace', 'CustomResourceDefinition', 'StorageClass', 'ConfigMap', 'Secret'];
const rank = ({ kind }: ApiObject): number => (first.indexOf(kind) + first.length) % first.length;

/** Returns ordinary inputs, so that the history stays replayable. */
export function restoreInputs(
  { objects, files }: NonNullable<SessionRecord['end']>,
  differences: readonly SessionDifference[],
): Input[] {
  const named = (what: SessionDifference['what']) =>
    new Set(differences.flatMap((one) => (one.what === what && 'object' in one ? one.object : [])));
  const [missing, changed, extra, lost] = (['missing', 'changed', 'extra', 'file'] as const).map(
    named,
  );
  const items = objects
    .filter((object) => missing?.has(nameOf(object)) || changed?.has(nameOf(object)))
    .toSorted((a, b) => rank(a) - rank(b));
  const lines = [...(extra ?? [])].map((name) => {
    const [kind, of = ''] = name.split(' ');
    const [object, namespace] = of.split('/').toReversed();
    const where = namespace === undefined ? '' : ` --namespace=${namespace}`;
    return `kubectl delete ${kind} ${object}${where} --wait=false`;
  });
  if (items.length > 0)
    lines.push(`kubectl apply -f ${path} || kubectl replace --force -f ${path}`);
  const list = { apiVersion: 'v1', kind: 'List', items };
  return [
    ...Object.entries(files)
      .filter(([file]) => lost?.has(file))
      .map(([file, text]) => ({ type: 'file', path: file, text }) as const),
    ...(items.length > 0 ? [{ type: 'file', path, text: JSON.stringify(list) } as const] : []),
    ...(lines.length > 0
      ? [{ type: 'script', run: restoringRun, script: lines.join('\n') } as const]
      : []),
  ];
}
