/** Finds the object that got the label which another one lacks. */
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { ValueFinding } from './finding.ts';
import { subjectOfObject } from './near-names.ts';

/** @param start the cluster when the step began. */
export function findMisplacedLabel(
  { subject, relation, isNegated, want, actual }: ValueFinding,
  now: ClusterState,
  start: ClusterState,
): ValueFinding['misplaced'] {
  const { field = '', name, file } = subject;
  const isByKey = field === 'metadata.labels' && relation === 'contains';
  const key = isByKey ? want : actual === '' && /^metadata\.labels[.[](.+?)\]?$/.exec(field)?.[1];
  if (!key || isNegated || name === undefined || file !== undefined) return undefined;
  const object = [...now.objects.values()].find(({ kind, metadata }) => {
    const value = metadata.labels?.[key];
    if (value === undefined || (relation === '==' && value !== want)) return false;
    // Several objects of one kind may each need the label.
    if (kind === subject.kind) return false;
    const before = start.of(kind).get(metadata.uid);
    return before !== undefined && before.metadata.labels?.[key] === undefined;
  });
  return object && { key, on: subjectOfObject(object) };
}
