/**
 * Compiles label selectors into predicates, which controllers call repeatedly. Upstream:
 * apimachinery pkg/apis/meta/v1/helpers.go (LabelSelectorAsSelector).
 */
import { type Labels, matches, matchesPairs, toSelector } from '../../api/selectors.ts';
import type { LabelSelector } from '../../api/types.gen.ts';

export type LabelPredicate = (labels: Labels) => boolean;

const nothing: LabelPredicate = () => false;
const everything: LabelPredicate = () => true;

/** An absent selector selects nothing, an empty one everything. */
export function selectorMatches(selector: LabelSelector | undefined | null): LabelPredicate {
  const requirements = toSelector(selector ?? undefined);
  if (requirements === undefined) return nothing;
  return requirements.length === 0 ? everything : (labels) => matches(requirements, labels);
}

/** A map selector (Services, ReplicationControllers, nodeSelector) requires all of its pairs. */
export const mapMatches = (pairs: Labels): LabelPredicate =>
  pairs === undefined ? everything : (labels) => matchesPairs(pairs, labels);
