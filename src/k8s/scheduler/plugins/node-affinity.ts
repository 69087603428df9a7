/** nodeSelector and node affinity. Upstream: plugins/nodeaffinity. */
import type { PodSpec } from '../../../api/types.gen.ts';
import { matchesRequiredAffinity, matchesTerm } from '../../client/index.ts';
import { normalizeByMax, type SchedulerPlugin, rejection } from '../plugin.ts';

const mismatch = rejection(true, "node(s) didn't match Pod's node affinity/selector");

/** Returns the name of the node that a Pod's required affinity asks for, if it allows no other. */
export function onlyNodeAllowed({ affinity }: PodSpec): string | undefined {
  const terms =
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  if (terms?.length !== 1) return undefined;
  return terms[0]?.matchFields?.find(
    ({ key, operator, values }) =>
      key === 'metadata.name' && operator === 'In' && values?.length === 1,
  )?.values?.[0];
}

export const nodeAffinity: SchedulerPlugin = {
  name: 'NodeAffinity',
  weight: 2,
  requeueOn: ['node added', 'node updated'],
  filter: ({ pod: { spec } }) => {
    const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    if (spec.nodeSelector === undefined && required === undefined) return undefined;
    return ({ node }) => (matchesRequiredAffinity(spec, node) ? undefined : mismatch);
  },
  score: ({ pod: { spec } }) => {
    const terms = spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
    if (terms === undefined || terms.length === 0) return undefined;
    return {
      of: ({ node }) =>
        terms.reduce(
          (sum, { weight, preference }) => sum + (matchesTerm(preference, node) ? weight : 0),
          0,
        ),
      normalize: (scores) => normalizeByMax(scores, false),
    };
  },
};
