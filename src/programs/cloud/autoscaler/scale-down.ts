/**
 * Gives each node its verdict. Pure.
 *
 * - A node is unneeded if its Pods request less than half of its CPU and of its memory, may be
 *   evicted, and fit the nodes that stay.
 * - It is removed after ten such minutes, or twenty if it is not ready, but not within ten minutes
 *   of a scale-up or three of a failed removal. Only one node with Pods is drained at a time.
 * - A drain fails if its evictions are refused for two minutes. The node then stays for five.
 * - The pool keeps its minimum. Unready nodes go first, then those of the largest zone, and there an
 *   empty one or else the newest.
 */
import type { NodeReport } from '../../../api/autoscaler-report.ts';
import { amountOf, isPodActive, podRequests } from '../../../api/kinds/pod/queries.ts';
import { totalSizeOf } from '../../../api/node-pool.ts';
import { keyOf } from '../../../api/object.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { annotationOf, isExpendable, mustMove, obstacleOf } from './pod-rules.ts';
import { type Member, minuteMs, type PoolState } from './pool-state.ts';
import type { TrialCluster } from './trial-cluster.ts';

const threshold = 0.5;
const defaultWaitMs = 10 * minuteMs;
const unreadyTimeMs = 20 * minuteMs;
const evictionTimeMs = 2 * minuteMs;
const delayAfterFailureMs = 3 * minuteMs;
const recheckMs = 5 * minuteMs;

type Verdict = Omit<NodeReport, 'name' | 'utilization'>;

export const podsOn = ({ view }: PoolState, node: string): readonly Pod[] =>
  view.of('Pod').byIndex('onNode', node);

/** Returns the requested shares of a node's CPU and memory. DaemonSet Pods count. */
export function utilizationOf(node: Node, pods: readonly Pod[]): { cpu: number; memory: number } {
  const requests = pods.filter((pod) => isPodActive(pod) && !isExpendable(pod)).map(podRequests);
  const shareOf = (resource: string): number =>
    requests.reduce((sum, one) => sum + (one[resource] ?? 0), 0) /
    (amountOf(resource, node.status?.allocatable?.[resource] ?? '0') || 1);
  return { cpu: shareOf('cpu'), memory: shareOf('memory') };
}

/**
 * @param trialOf returns the cluster after the scale-up. A pool at its minimum never needs it.
 * @param lastScaleUp includes a scale-up of this scan.
 */
export function planScaleDown(
  state: PoolState,
  trialOf: () => TrialCluster,
  lastScaleUp: string | undefined,
): NodeReport[] {
  const { pool, members, halt } = state;
  const shares = new Map(
    members.map((member) => {
      const { cpu, memory } = utilizationOf(member.node, podsOn(state, member.name));
      return [member, Math.max(cpu, memory)];
    }),
  );
  const isGrowing = lastScaleUp !== state.last.lastScaleUp;
  const isAtMinimum = !isGrowing && totalSizeOf(pool.spec) <= pool.spec.autoscaling.min;
  const isReplacing = pool.status?.phase === 'Replacing';
  const common = halt ?? (isReplacing ? 'Replacing' : isAtMinimum ? 'AtMinimum' : undefined);
  const verdicts = common ? undefined : judgeMembers(state, shares, trialOf(), lastScaleUp);
  return members.map((member) => ({
    name: member.name,
    utilization: Math.floor(100 * (shares.get(member) ?? 0) + 1e-9),
    ...(verdicts?.get(member) ?? { verdict: common ?? 'AtMinimum' }),
  }));
}

function judgeMembers(
  state: PoolState,
  shares: ReadonlyMap<Member, number>,
  trial: TrialCluster,
  lastScaleUp: string | undefined,
): Map<Member, Verdict> {
  const { pool, members, leaving } = state;
  const verdicts = new Map<Member, Verdict>();
  const sizes = { ...pool.spec.sizes };
  const hasSpare = (): boolean => totalSizeOf({ sizes }) > pool.spec.autoscaling.min;
  const release = ({ zone }: Member): void => void (sizes[zone] = (sizes[zone] ?? 0) - 1);

  for (const name of leaving)
    for (const pod of podsOn(state, name).filter(mustMove)) trial.relocate(pod);
  for (const member of members) {
    const isRemoving = member.last?.verdict === 'Removing';
    if (isRemoving && !hasSpare()) verdicts.set(member, { verdict: 'AtMinimum' });
    else if (isRemoving) {
      verdicts.set(member, continueRemoval(state, member));
      release(member);
    } else {
      const verdict = ownReasonToStay(state, member, shares.get(member) ?? 0);
      if (verdict) verdicts.set(member, verdict);
    }
  }

  const isEmpty = ({ name }: Member): boolean => !podsOn(state, name).some(mustMove);
  const isMarked = ({ last }: Member): boolean => last?.verdict === 'Unneeded';
  const goesFirst = (a: Member, b: Member): number =>
    Number(a.isReady) - Number(b.isReady) ||
    (sizes[b.zone] ?? 0) - (sizes[a.zone] ?? 0) ||
    Number(isMarked(b)) - Number(isMarked(a)) ||
    Number(isEmpty(b)) - Number(isEmpty(a)) ||
    members.indexOf(b) - members.indexOf(a);
  let isDraining = leaving.some((name) => podsOn(state, name).some(mustMove));
  const open = members.filter((member) => !verdicts.has(member));
  while (open.length > 0 && hasSpare()) {
    const member = open.sort(goesFirst).shift() as Member;
    const stuck = trial.drain(member.name);
    if (stuck) {
      verdicts.set(member, { verdict: 'NoOtherNode', pod: keyOf(stuck) });
      continue;
    }
    release(member);
    const waiting = unneeded(state, member, lastScaleUp);
    const isDue = Date.parse(waiting.until ?? '') <= state.view.nowMs;
    const starts: boolean = isDue && (isEmpty(member) || !isDraining);
    isDraining ||= starts && !isEmpty(member);
    const since = formatTime(state.view.nowMs);
    verdicts.set(
      member,
      starts ? { verdict: 'Removing', since, wasEmpty: isEmpty(member) } : waiting,
    );
  }
  return verdicts;
}

/** Returns what keeps a node, whatever happens to the others. */
function ownReasonToStay(state: PoolState, member: Member, share: number): Verdict | undefined {
  const { node, name, last } = member;
  if (annotationOf(node, 'scale-down-disabled') === 'true') return { verdict: 'ScaleDownDisabled' };
  if (last?.verdict === 'RemovalFailed' && state.view.nowMs < Date.parse(last.until ?? ''))
    return failed(Date.parse(last.since ?? ''));
  if (share >= threshold) return { verdict: 'HighUtilization' };
  return podsOn(state, name)
    .filter(mustMove)
    .map((pod) => obstacleOf(pod, state.view))
    .find(Boolean);
}

const failed = (atMs: number): Verdict => ({
  verdict: 'RemovalFailed',
  since: formatTime(atMs),
  until: formatTime(atMs + recheckMs),
});

function continueRemoval(state: PoolState, { name, last }: Member): Verdict {
  const { nowMs } = state.view;
  const since = last?.since ?? '';
  const isLate = nowMs - Date.parse(since) > evictionTimeMs;
  return isLate && podsOn(state, name).some(mustMove)
    ? failed(nowMs)
    : { verdict: 'Removing', since, wasEmpty: last?.wasEmpty ?? false };
}

/** Returns the verdict of an unneeded node, with the latest of the times that it must wait for. */
function unneeded(state: PoolState, member: Member, lastScaleUp: string | undefined): Verdict {
  const { scaleDownUnneededTime = '', scaleDownDelayAfterAdd = '' } = state.pool.spec.autoscaling;
  const marked = member.last?.verdict === 'Unneeded' ? member.last.since : undefined;
  const since = marked ?? formatTime(state.view.nowMs);
  const waits = [
    [undefined, since, parseGoDuration(scaleDownUnneededTime) ?? defaultWaitMs],
    ['Unready', member.isReady ? undefined : since, unreadyTimeMs],
    ['ScaleUp', lastScaleUp, parseGoDuration(scaleDownDelayAfterAdd) ?? defaultWaitMs],
    ['Failure', state.last.lastScaleDownFailure, delayAfterFailureMs],
  ] as const;
  const { delayedBy, end } = waits
    .map(([cause, start, ms]) => ({ delayedBy: cause, end: start ? Date.parse(start) + ms : 0 }))
    .reduce((a, b) => (b.end > a.end ? b : a));
  return { verdict: 'Unneeded', since, until: formatTime(end), ...(delayedBy && { delayedBy }) };
}
