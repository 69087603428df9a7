/**
 * The FailedScheduling message: why no node fits, counted by reason. Upstream:
 * pkg/scheduler/framework/types.go (FitError.Error).
 */
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import type { RejectedNode } from './schedule.ts';

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** `0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu.` */
export function formatNodeAvailability(total: number, reasons: Iterable<string>): string {
  const counts = new Map<string, number>();
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const parts = [...counts].map(([reason, count]) => `${count} ${reason}`).sort(compareText);
  const tail = parts.length === 0 ? '' : ` ${parts.join(', ')}.`;
  return `0/${total} nodes are available:${tail}`;
}

const hideTaint = (reason: string): string => reason.replace(/ taint \{.*/, ' taint(s)');

/**
 * Returns the FailedScheduling message of a scheduler of this release.
 * @param preemption the message of the failed preemption attempt, if any.
 */
export function fitError(
  total: number,
  rejected: readonly RejectedNode[],
  preemption: string | undefined,
  release: string,
): string {
  if (total === 0) return 'no nodes available to schedule pods';
  const [first] = rejected;
  const reasons = rejected.flatMap(({ rejection }) => rejection.reasons);
  const text = first?.isFromPreFilter
    ? `0/${total} nodes are available: ${first.rejection.reasons.join(', ')}.`
    : formatNodeAvailability(
        total,
        releaseHas(release, 'schedulerHidesTaints') ? reasons.map(hideTaint) : reasons,
      );
  if (preemption === undefined) return text;
  const checksClaims = releaseHas(release, 'claimsPostFilter');
  // An earlier PreFilter failed, so DynamicResources finds no state, and reports that as an error.
  if (checksClaims && first?.isFromPreFilter) return `${text} not found`;
  const isVerbose = checksClaims && !releaseHas(release, 'quietClaimsPostFilter');
  return `${text} ${isVerbose ? 'no new claims to deallocate, ' : ''}preemption: ${preemption}`;
}
