/** Finds the fact because of which an `assert` goal is missed. */
import type { ApiObject } from '../../../api/object.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { PartialObject } from '../../lesson.ts';
import { findClosest } from '../match.ts';
import { defaultNamespaceOf } from '../resources.ts';
import type { Finding } from './finding.ts';
import { subjectOfObject } from './near-names.ts';
import { objectIn, printValue } from './values.ts';

/** @param meaningIn as for `matches`. */
export function examinePartialObject(
  part: PartialObject,
  objects: Iterable<ApiObject>,
  cluster: string | undefined,
  meaningIn: ClusterState | undefined,
): Finding {
  const { kind } = part;
  const { name, namespace = defaultNamespaceOf(kind) } = objectIn(part)?.metadata ?? {};
  const inPlace = [...objects].filter(
    ({ metadata }) => !namespace || (metadata.namespace ?? namespace) === namespace,
  );
  const { object, differences = [] } = findClosest(part, inPlace, meaningIn) ?? {};
  const first = differences.find(({ field }) => !field.startsWith('status')) ?? differences[0];
  if (!object || !first) return { is: 'absent', subject: { kind, name, namespace, cluster } };
  const { field, actual, want } = first;
  return {
    is: 'value',
    subject: { ...subjectOfObject(object, cluster), field },
    relation: Array.isArray(actual) && !Array.isArray(want) ? 'contains' : '==',
    isNegated: false,
    want: printValue(want),
    // A status leaves out a count of zero.
    actual: printValue(actual ?? (typeof want === 'number' && field.startsWith('status') ? 0 : '')),
    ...(kind === 'Secret' && field.startsWith('data') && { isConfidential: true }),
  };
}
