/** Maps a key in the cluster view to an inspector subject, a term and a name. */
import type { SceneModel } from '../../../scene/model.ts';
import type { InspectorSubject } from '../../../worker/protocol.ts';

export function subjectOf(key: string): InspectorSubject {
  const [type, name, component] = key.split('/');
  if (type === 'machine') return { type: 'machine', name: name ?? '' };
  if (type === 'component') {
    return { type: 'component', machine: name ?? '', name: component ?? '' };
  }
  return { type: 'object', uid: key };
}

/** Returns a key's glossary term: a component's name, a machine's role or an object's kind. */
export function termOf(
  key: string,
  { pods, owners, services, cards, machines, hollowNodes }: SceneModel,
): string {
  const [type, name = '', component = ''] = key.split('/');
  if (type === 'component') return component;
  if (type === 'machine' && machines.get(name)?.provider) return 'managed-control-plane';
  if (type === 'machine' && machines.get(name)?.isStandalone) return 'karmada';
  if (cards.get(key)?.member) return 'member-cluster';
  if (type === 'machine')
    return machines.get(name)?.role ?? (hollowNodes.has(name) ? 'hollow-node' : '');
  if (pods.has(key)) return 'Pod';
  return services.has(key) ? 'Service' : ((owners.get(key) ?? cards.get(key))?.kind ?? '');
}

/** Returns the cluster of a key's object or machine, if the world has several. */
export function clusterOf(key: string, model: SceneModel): string | undefined {
  const { pods, owners, services, cards, machines } = model;
  const view = pods.get(key) ?? owners.get(key) ?? services.get(key) ?? cards.get(key);
  return (view ?? machines.get(key.split('/')[1] ?? ''))?.cluster;
}

/** Adds the flag that sends a kubectl command to a cluster, whatever the current context is. */
export const withContext = (command: string, cluster: string | undefined): string =>
  cluster === undefined ? command : `${command} --context ${cluster}`;

export function nameOf(key: string, model: SceneModel): string {
  const named = [model.pods, model.owners, model.services, model.cards]
    .map((known) => known.get(key))
    .find((each) => each !== undefined);
  return (
    named?.name ??
    key
      .replace(/\/(raft|step\/.*)$/, '')
      .split('/')
      .at(-1) ??
    key
  );
}
