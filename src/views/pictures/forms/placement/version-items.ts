/** Draws the versions of a node's kubelet and API server. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Node, Pod } from '../../../../api/types.gen.ts';
import { changedValue, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import type { FormContext } from '../../form.ts';
import { momentAt } from '../../shown-moments.ts';
import type { NodeFacts } from './node-facts.ts';

const components = [
  {
    name: 'kube-apiserver',
    moment: 'api-server-upgraded',
    versionOf: (object: ApiObject, node: string): string | undefined =>
      object.kind === 'Pod' && object.metadata.name === `kube-apiserver-${node}`
        ? (object as Pod).spec.containers[0]?.image?.replace(/^.*:/, '')
        : undefined,
  },
  {
    name: 'kubelet',
    moment: 'kubelet-upgraded',
    versionOf: (object: ApiObject, node: string): string | undefined =>
      object.kind === 'Node' && object.metadata.name === node
        ? (object as Node).status?.nodeInfo?.kubeletVersion
        : undefined,
  },
] as const;

function versionsOn({ node }: NodeFacts, { observer: { cluster }, changes, fields }: FormContext) {
  if (node === undefined || !fields.has('version')) return [];
  const { name } = node.metadata;
  const objects = [node, ...cluster.of('Pod').values()];
  return components.flatMap(({ versionOf, ...component }) => {
    const [now] = objects.flatMap((object) => versionOf(object, name) ?? []);
    // A static Pod's mirror is deleted and created again, so all writes are searched.
    const older = changes.ofType('write').flatMap(({ at, previous, record }) => {
      const version = versionOf(previous ?? record.object, name);
      return version === undefined || version === now ? [] : { at, version };
    });
    return now ? { ...component, now, before: older[0]?.version, at: older.at(-1)?.at } : [];
  });
}

export const versionItems = (node: NodeFacts, context: FormContext): Items =>
  versionsOn(node, context).map(({ name, moment, now, before }) =>
    row([text('caption', name), changedValue(text('name', now), before, moment)], {
      names: [name],
      wraps: 'whole',
    }),
  );

export const versionMoments = (node: NodeFacts, context: FormContext): Moment[] =>
  versionsOn(node, context).flatMap(({ name, moment, now, at }) =>
    momentAt(moment, at, say('versionChanged', name, node.name, now)),
  );
