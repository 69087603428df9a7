/**
 * Validates updates to a Pod with scheduling gates, which may only narrow its choice of nodes.
 * Follows pkg/apis/core/validation/validation.go (validateNodeSelectorMutation,
 * validateNodeAffinityMutation).
 */
import { isDeepEqual } from '../../equal.ts';
import { at, invalid } from '../../field.ts';
import { goValue } from '../../go/syntax.ts';
import { matchesPairs } from '../../selectors.ts';
import type { PodSpec } from '../../types.gen.ts';
import type { Errors } from '../checks.ts';
import { without } from '../path-copy.ts';

/** Reports every change that is not a narrowing. Returns `withNodesOf(next, before)`. */
export function checkNarrowed(errors: Errors, next: PodSpec, before: PodSpec): PodSpec {
  if (!matchesPairs(before.nodeSelector ?? {}, next.nodeSelector)) {
    errors.push(
      invalid(
        'spec.nodeSelector',
        goValue('map[string]string', next.nodeSelector),
        'only additions to spec.nodeSelector are allowed (no mutations or deletions)',
      ),
    );
  }
  const field = 'requiredDuringSchedulingIgnoredDuringExecution';
  const path = `spec.affinity.nodeAffinity.${field}.nodeSelectorTerms`;
  const [terms, old = []] = [next, before].map(
    ({ affinity }) => affinity?.nodeAffinity?.[field]?.nodeSelectorTerms,
  );
  if (old.length > 0 && terms?.length !== old.length) {
    errors.push(
      invalid(
        path,
        goValue('[]NodeSelectorTerm', terms),
        'no additions/deletions to non-empty NodeSelectorTerms list are allowed',
      ),
    );
  } else {
    for (const [index, { matchExpressions, matchFields }] of old.entries()) {
      const term = terms?.[index];
      if (
        beginsWith(term?.matchExpressions, matchExpressions) &&
        beginsWith(term?.matchFields, matchFields)
      )
        continue;
      errors.push(
        invalid(
          at(path, index),
          goValue('NodeSelectorTerm', term),
          'only additions are allowed (no mutations or deletions)',
        ),
      );
    }
  }
  return withNodesOf(next, before);
}

const beginsWith = (list: readonly object[] = [], start: readonly object[] = []): boolean =>
  isDeepEqual(list.slice(0, start.length), start);

/** `next` with the node selector and node affinity of `before`. */
export function withNodesOf(next: PodSpec, before: PodSpec): PodSpec {
  const [own, old] = [next, before].map(({ affinity = {} }) => without(affinity, 'nodeAffinity'));
  const affinity = isDeepEqual(own, old) ? before.affinity : next.affinity;
  return { ...next, nodeSelector: before.nodeSelector, affinity } as PodSpec;
}
