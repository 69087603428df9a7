/**
 * Turns the `matchLabelKeys` and `mismatchLabelKeys` of a new Pod's affinity terms into requirements of
 * their selectors. So a term keeps the values that the Pod's labels had at its creation.
 *
 * Simplified (Scheduling): The `matchLabelKeys` of a topology spread constraint work, but do not show in
 * its `labelSelector`.
 */
import type { Pod, PodAffinity, PodAffinityTerm } from '../../types.gen.ts';
import { mapField, mapItems } from '../path-copy.ts';

export function mergeLabelKeys(pod: Pod): Pod {
  const { labels = {} } = pod.metadata;
  const requirements = (operator: string, keys: readonly string[] = []) =>
    keys.flatMap((key) =>
      labels[key] === undefined ? [] : [{ key, operator, values: [labels[key]] }],
    );
  const inTerm = (term: PodAffinityTerm): PodAffinityTerm => {
    const added = [
      ...requirements('In', term.matchLabelKeys),
      ...requirements('NotIn', term.mismatchLabelKeys),
    ];
    if (added.length === 0) return term;
    return mapField(term, 'labelSelector', (selector) => ({
      ...selector,
      matchExpressions: [...(selector.matchExpressions ?? []), ...added],
    }));
  };
  const inTerms = (terms: PodAffinity): PodAffinity =>
    mapField(
      mapField(terms, 'requiredDuringSchedulingIgnoredDuringExecution', (list) =>
        mapItems(list, inTerm),
      ),
      'preferredDuringSchedulingIgnoredDuringExecution',
      (list) => mapItems(list, (one) => mapField(one, 'podAffinityTerm', inTerm)),
    );
  return mapField(pod, 'spec', (spec) =>
    mapField(spec, 'affinity', (affinity) =>
      mapField(mapField(affinity, 'podAffinity', inTerms), 'podAntiAffinity', inTerms),
    ),
  );
}
