/** Names a clicked object for a lesson's answer. Its uid could differ in a later release. */
import type { SceneModel } from '../../../scene/model.ts';
import type { ObjectName } from '../../../worker/protocol.ts';
import { nameOf, termOf } from '../../workspace/actions/subject.ts';

/** Returns undefined for keys that a lesson cannot ask for, such as components and Pod groups. */
export function objectNameOf(key: string, model: SceneModel): ObjectName | undefined {
  const [type, name] = key.split('/');
  if (type === 'machine' && name !== undefined) return { kind: 'machine', name };
  const { pods, owners, services, cards } = model;
  const found = pods.get(key) ?? owners.get(key) ?? services.get(key) ?? cards.get(key);
  if (found === undefined) return undefined;
  const { namespace } = found;
  const kind = cards.get(key)?.kind ?? termOf(key, model);
  return { kind, name: nameOf(key, model), ...(namespace === '' ? {} : { namespace }) };
}

/** Returns an object's key in the cluster view. */
export function keyOf({ kind, name, uid }: ObjectName): string | undefined {
  return kind === 'machine' || kind === 'Node' ? `machine/${name}` : uid;
}
