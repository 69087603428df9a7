/** Finds the Pods that are highlighted while the user points at an object or a label. */
import type { PodView } from '../worker/protocol.ts';
import type { SceneModel } from './model.ts';

const LABEL = 'label/';

/** Returns the key that stands for a label, or for several: `app=redis,role=leader`. */
export const labelKey = (pairs: string): string => LABEL + pairs;

/** Returns the uids of the Pods that a key's object is, owns or selects, or that have its label. */
export function highlightedPods(key: string | undefined, model: SceneModel): ReadonlySet<string> {
  if (key === undefined) return new Set();
  if (model.pods.has(key)) return new Set([key]);
  return new Set([...model.pods.values()].filter(matcherOf(key, model)).map(({ uid }) => uid));
}

function matcherOf(key: string, { owners, services }: SceneModel): (pod: PodView) => boolean {
  if (key.startsWith(LABEL)) {
    const pairs = key.slice(LABEL.length).split(',');
    const wanted = pairs.map((pair) => pair.split('='));
    return ({ labels }) => wanted.every(([name = '', value = '']) => labels[name] === value);
  }
  const service = services.get(key);
  if (service === undefined) {
    return ({ owner = '', uses }) =>
      owner === key || owners.get(owner)?.owner === key || uses?.includes(key) === true;
  }
  const selector = Object.entries(service.selector);
  if (selector.length === 0) return ({ uid }) => service.endpoints.includes(uid);
  return ({ cluster, namespace, labels }) =>
    cluster === service.cluster &&
    namespace === service.namespace &&
    selector.every(([name, value]) => labels[name] === value);
}
