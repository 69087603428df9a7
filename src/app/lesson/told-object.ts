/** What was clicked on the stage, by name: in a later release it has another uid. */
import type { SceneModel } from '../../scene/model.ts';
import type { ObjectName } from '../../worker/protocol.ts';
import { nameOf, termOf } from '../state/subject.ts';

/** Undefined for what a lesson cannot ask for: a program on a machine, a group of things. */
export function toldObject(key: string, model: SceneModel): ObjectName | undefined {
  const [type, name] = key.split('/');
  if (type === 'machine' && name !== undefined) return { kind: 'machine', name };
  const { pods, owners, services, cards } = model;
  const found = pods.get(key) ?? owners.get(key) ?? services.get(key) ?? cards.get(key);
  if (found === undefined) return undefined;
  const { namespace } = found;
  const kind = termOf(key, model);
  return { kind, name: nameOf(key, model), ...(namespace === '' ? {} : { namespace }) };
}

/** Where a thing is on the stage. */
export function keyOf({ kind, name, uid }: ObjectName): string | undefined {
  return kind === 'machine' || kind === 'Node' ? `machine/${name}` : uid;
}
