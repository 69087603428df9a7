/**
 * The status conditions of a namespace that is being deleted. Upstream: pkg/controller/namespace
 * (deletion/status_condition_utils.go).
 */
import type { ApiObject } from '../../api/object.ts';
import type { Namespace, NamespaceCondition } from '../../api/types.gen.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { incompleteDiscovery, type ServedResource } from '../client/index.ts';
import { withCondition } from './condition.ts';

/** The remaining objects of one resource. */
export interface RemainingObjects {
  readonly resource: ServedResource;
  readonly objects: readonly ApiObject[];
}

/** The result of one attempt to delete a namespace's content. */
export interface NamespaceDeletionResult {
  readonly remains: readonly RemainingObjects[];
  readonly failures: readonly string[];
  /** The API group versions whose discovery failed. */
  readonly stale: readonly string[];
}

export function namespaceConditions(
  { status }: Namespace,
  { remains, failures, stale }: NamespaceDeletionResult,
  clock: number,
): readonly NamespaceCondition[] {
  const finalizers = countFinalizers(remains);
  const rows: readonly [
    type: string,
    isTrue: boolean,
    reasons: [string, string],
    texts: [string, string],
  ][] = [
    [
      'NamespaceDeletionDiscoveryFailure',
      stale.length > 0,
      ['DiscoveryFailed', 'ResourcesDiscovered'],
      [
        `Discovery failed for some groups, ${stale.length} failing: ${incompleteDiscovery(stale)}`,
        'All resources successfully discovered',
      ],
    ],
    [
      'NamespaceDeletionGroupVersionParsingFailure',
      false,
      ['GroupVersionParsingFailed', 'ParsedGroupVersions'],
      ['', 'All legacy kube types successfully parsed'],
    ],
    [
      'NamespaceDeletionContentFailure',
      failures.length > 0,
      ['ContentDeletionFailed', 'ContentDeleted'],
      [
        `Failed to delete all resource types, ${failures.length} remaining: ${failures.join(', ')}`,
        'All content successfully deleted, may be waiting on finalization',
      ],
    ],
    [
      'NamespaceContentRemaining',
      remains.length > 0,
      ['SomeResourcesRemain', 'ContentRemoved'],
      [`Some resources are remaining: ${remainsText(remains)}`, 'All content successfully removed'],
    ],
    [
      'NamespaceFinalizersRemaining',
      finalizers.size > 0,
      ['SomeFinalizersRemain', 'ContentHasNoFinalizers'],
      [
        `Some content in the namespace has finalizers remaining: ${finalizersText(finalizers)}`,
        'All content-preserving finalizers finished',
      ],
    ],
  ];
  let conditions: readonly NamespaceCondition[] = status?.conditions ?? [];
  for (const [type, isTrue, [reason, fine], [message, fineMessage]] of rows) {
    conditions = withCondition(conditions, {
      type,
      status: isTrue ? 'True' : 'False',
      reason: isTrue ? reason : fine,
      message: isTrue ? message : fineMessage,
      lastTransitionTime: formatTime(clock),
    });
  }
  return conditions;
}

const remainsText = (remains: readonly RemainingObjects[]): string =>
  remains
    .map(
      ({ resource: { plural, group }, objects }) =>
        `${plural}.${group} has ${objects.length} resource instances`,
    )
    .sort()
    .join(', ');

function countFinalizers(remains: readonly RemainingObjects[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { metadata } of remains.flatMap(({ objects }) => objects)) {
    for (const name of metadata.finalizers ?? []) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return counts;
}

const finalizersText = (counts: ReadonlyMap<string, number>): string =>
  [...counts]
    .map(([name, count]) => `${name} in ${count} resource instances`)
    .sort()
    .join(', ');
