/** Creates inputs that restore the objects and files that are missing after a replay. */
import type { ApiObject } from '../../api/object.ts';
import type { SessionRecord } from '../session-file.ts';
import type { SessionDifference } from '../../lib/session-difference.ts';
import type { Input } from '../../world/inputs/input.ts';
import { nameOf } from './session-record.ts';

/** The run number of the restoring script. No other script uses it. */
export const restoringRun = -2;
const path = '/tmp/as-it-was.json';

/** The session may end as a user without rights. The administrator is used if it still works. */
const chooseUser = `kubectl='kubectl --user=kubernetes-admin'
$kubectl auth can-i -q '*' '*' || kubectl=kubectl`;

/** The kinds to create first, because other objects depend on them. */
const first = ['Namespace', 'CustomResourceDefinition', 'StorageClass', 'ConfigMap', 'Secret'];
const rank = ({ kind }: ApiObject): number => (first.indexOf(kind) + first.length) % first.length;

/**
 * Returns ordinary inputs, so that the history stays replayable.
 * @param present the user's objects at the end of the replay.
 */
export function restoreInputs(
  { objects, files }: NonNullable<SessionRecord['end']>,
  present: readonly ApiObject[],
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
    return `$kubectl delete ${kind} ${object}${where} --wait=false`;
  });
  if (items.length > 0) {
    // A webhook that the earlier release lacked may refuse an object, so it is created again last.
    const saved = new Set(objects.map(nameOf));
    const webhooks = present.filter(
      (object) =>
        object.kind === 'ValidatingWebhookConfiguration' &&
        !saved.has(nameOf(object)) &&
        !extra?.has(nameOf(object)),
    );
    lines.push(
      ...webhooks.map(({ kind, metadata }) => `$kubectl delete ${kind} ${metadata.name}; sleep 1`),
      `$kubectl apply -f ${path} || $kubectl replace --force -f ${path}`,
    );
    items.push(...webhooks);
  }
  const list = { apiVersion: 'v1', kind: 'List', items };
  return [
    ...Object.entries(files)
      .filter(([file]) => lost?.has(file))
      .map(([file, text]) => ({ type: 'file', path: file, text }) as const),
    ...(items.length > 0 ? [{ type: 'file', path, text: JSON.stringify(list) } as const] : []),
    ...(lines.length > 0
      ? [{ type: 'script', run: restoringRun, script: [chooseUser, ...lines].join('\n') } as const]
      : []),
  ];
}
