/** Finds which of the drawn objects refer to each other. */
import type { ApiObject } from '../../../../api/object.ts';
import {
  type LabelSelectorObject,
  matches,
  matchesPairs,
  toSelector,
} from '../../../../api/selectors.ts';
import type { Pod, RoleBinding, Service } from '../../../../api/types.gen.ts';
import { cardView, referencesOfPod } from '../../../observer/card-view.ts';
import type { Card } from './cards.ts';

export interface Relation {
  readonly from: Card;
  readonly to: Card;
  readonly verb: 'selects' | 'uses' | 'owns';
}

interface Specified {
  readonly spec?: {
    readonly template?: Pod;
    readonly jobTemplate?: Specified;
    readonly selector?: LabelSelectorObject;
    readonly podSelector?: LabelSelectorObject;
    readonly storageClassName?: string;
  };
}

export function relationsOf(cards: readonly Card[]): Relation[] {
  const existing = cards.filter(({ deletedAt }) => deletedAt === undefined);
  return existing.flatMap((from) => {
    const used = usedBy(from);
    return existing.flatMap((to): Relation | [] => {
      const { kind, metadata } = to.object;
      const { uid, namespace } = from.object.metadata;
      if (from === to) return [];
      if (metadata.ownerReferences?.some((owner) => owner.uid === uid))
        return { from, to, verb: 'owns' };
      if (used.has(`${metadata.namespace ?? namespace}/${kind}/${metadata.name}`))
        return { from, to, verb: 'uses' };
      const isSelected =
        metadata.namespace === namespace && podsIn(to).some((pod) => selects(from.object, pod));
      return isSelected ? { from, to, verb: 'selects' } : [];
    });
  });
}

/** Returns a card's Pods, and its Pod template. A custom resource's template may be anything. */
function podsIn({ object, pods }: Card): Pod[] {
  if (object.kind === 'Pod') return [object as Pod];
  const { spec } = (/^(apps|batch)\//.test(object.apiVersion) ? object : {}) as Specified;
  const template = (spec?.jobTemplate?.spec ?? spec)?.template;
  const running = pods.flatMap((pod) => (pod.deletedAt === undefined ? (pod.object as Pod) : []));
  return template ? [template, ...running] : running;
}

/** Returns references as `NAMESPACE/KIND/NAME`. */
function usedBy(card: Card): Set<string> {
  const { object } = card;
  const { namespace } = object.metadata;
  const { leadsTo = [], needs = [], backends = [], gateways = [] } = cardView(object);
  const { roleRef, subjects = [] } = (
    object.apiVersion.startsWith('rbac.authorization.') ? object : {}
  ) as Partial<RoleBinding>;
  const local = [
    ...leadsTo,
    ...podsIn(card).flatMap(referencesOfPod),
    ...[...needs, ...(roleRef ? [roleRef] : [])].map(({ kind, name }) => `${kind}/${name}`),
    `StorageClass/${(object as Specified).spec?.storageClassName ?? ''}`,
  ];
  return new Set([
    ...local.map((each) => `${namespace}/${each}`),
    ...subjects.map((each) => `${each.namespace}/${each.kind}/${each.name}`),
    ...backends.map((each) => `${each.namespace}/Service/${each.name}`),
    ...gateways.map((each) => `${each.namespace}/Gateway/${each.name}`),
  ]);
}

function selects(object: ApiObject, pod: Partial<Pod>): boolean {
  const labels = pod.metadata?.labels;
  if (object.kind === 'Service' && object.apiVersion === 'v1') {
    const { selector = {} } = (object as Service).spec ?? {};
    return Object.keys(selector).length > 0 && matchesPairs(selector, labels);
  }
  const { spec } = object as Specified;
  return (
    /^(policy|networking\.k8s\.io)\//.test(object.apiVersion) &&
    matches(toSelector(spec?.podSelector ?? spec?.selector), labels)
  );
}
