/** Finds the Pods that are highlighted while the user points at an object or a label. */
import type { CardView, PodView } from '../worker/protocol.ts';
import type { SceneModel } from './model.ts';

const LABEL = 'label/';

/** Returns the key that stands for a label, or for several: `app=redis,role=leader`. */
export const labelKey = (pairs: string): string => LABEL + pairs;

export const isLabelKey = (key: string): boolean => key.startsWith(LABEL);

/** Returns the uids of the Pods that a key's object is, owns, selects, runs or serves, or that have its label. */
export function highlightedPods(key: string | undefined, model: SceneModel): ReadonlySet<string> {
  if (key === undefined) return new Set();
  if (model.pods.has(key)) return new Set([key]);
  return new Set([...model.pods.values()].filter(matcherOf(key, model)).map(({ uid }) => uid));
}

type Matcher = (pod: PodView) => boolean;

function matcherOf(key: string, model: SceneModel, seen = new Set<string>()): Matcher {
  const { owners, services, cards } = model;
  seen.add(key);
  if (isLabelKey(key)) {
    const pairs = key.slice(LABEL.length).split(',');
    const wanted = pairs.map((pair) => pair.split('='));
    return ({ labels }) => wanted.every(([name = '', value = '']) => labels[name] === value);
  }
  if (key.startsWith('machine/')) return ({ node }) => key === `machine/${node}`;
  const card = cards.get(key);
  if (card !== undefined) return cardMatcher(card, model, seen);
  const service = services.get(key);
  if (service === undefined)
    return ({ owner }) => owner === key || owners.get(owner ?? '')?.owner === key;
  const selector = Object.entries(service.selector);
  if (selector.length === 0) return ({ uid }) => service.endpoints.includes(uid);
  return ({ cluster, namespace, labels }) =>
    cluster === service.cluster &&
    namespace === service.namespace &&
    selector.every(([name, value]) => labels[name] === value);
}

type Named = Pick<CardView, 'cluster' | 'namespace' | 'name'>;

const leadsTo = (card: CardView, kind: string, { cluster, namespace, name }: Named): boolean =>
  card.cluster === cluster &&
  (card.namespace === namespace || namespace === '') &&
  card.leadsTo?.includes(`${kind}/${name}`) === true;

/** Matches the Pods that use a card's object or that it selects, and those of what it leads to. */
function cardMatcher(card: CardView, model: SceneModel, seen: Set<string>): Matcher {
  const { kind, name, selector } = card;
  // A claim refers to its volume and a route to its Gateway, so these find their Pods backwards.
  const isReferredTo = /^(PersistentVolume|Gateway)$/.test(kind);
  const further = [
    ...[...model.services.values()].filter((each) => leadsTo(card, 'Service', each)),
    ...[...model.owners.values()].filter((each) => leadsTo(card, each.kind, each)),
    ...[...model.cards.values()].filter((each) => isReferredTo && leadsTo(each, kind, card)),
  ].flatMap(({ uid }) => (seen.has(uid) ? [] : matcherOf(uid, model, seen)));
  const isDirect = ({ namespace, labels, uses = [] }: PodView): boolean => {
    if (kind === 'Namespace') return namespace === name;
    if (namespace !== card.namespace) return false;
    if (selector === undefined) return uses.includes(`${kind}/${name}`);
    return Object.entries(selector).every(([key, value]) => labels[key] === value);
  };
  return (pod) =>
    pod.cluster === card.cluster && (isDirect(pod) || further.some((matches) => matches(pod)));
}
