/** One scan of the cluster autoscaler: from the cached objects to its report, writes and Events. Pure. */
import type { AutoscalerReport, NodeReport } from '../../../api/autoscaler-report.ts';
import { totalSizeOf } from '../../../api/node-pool.ts';
import { keyOf } from '../../../api/object.ts';
import type { ObjectEvent } from '../../../k8s/client/index.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import {
  type Action,
  evictPods,
  failureEvents,
  growZones,
  isDrained,
  markNode,
  refusalEvents,
  removeNodes,
  removeOverdue,
} from './actions.ts';
import { isUnschedulable } from './pod-rules.ts';
import type { Member, PoolState } from './pool-state.ts';
import { planScaleDown } from './scale-down.ts';
import { planScaleUp, type ScaleUp } from './scale-up.ts';
import { TrialCluster } from './trial-cluster.ts';

export const scanIntervalMs = 10_000;

export interface Scan {
  /** Changes of the pool. If one fails, the rest of the scan does not hold. */
  readonly resizes: readonly Action[];
  readonly report: AutoscalerReport;
  /** Taints and evictions. The next scan repeats those that fail. */
  readonly actions: readonly Action[];
  readonly events: readonly ObjectEvent[];
}

const noScaleUp: ScaleUp = { decisions: [], newNodes: [] };

export function scan(state: PoolState): Scan {
  const { view, pool, last, members } = state;
  const now = formatTime(view.nowMs);
  let trial: TrialCluster | undefined;
  const trialOf = (): TrialCluster => (trial ??= new TrialCluster(state));

  const pending = view.of('Pod').list().filter(isUnschedulable);
  const up = pending.length > 0 ? planScaleUp(state, pending, trialOf()) : noScaleUp;
  const lastScaleUp = up.newNodes.length > 0 ? now : last.lastScaleUp;
  const nodes = planScaleDown(state, trialOf, lastScaleUp);

  const reportOf = (member: Member): NodeReport => nodes[members.indexOf(member)] as NodeReport;
  const removing = members.filter((member) => reportOf(member).verdict === 'Removing');
  const failed = members.filter(
    (member) => member.last?.verdict === 'Removing' && reportOf(member).verdict === 'RemovalFailed',
  );
  const evictions = removing.flatMap((member) => evictPods(state, member, reportOf(member)));
  const drained = removing.filter((member) => isDrained(state, member));
  const givesUp =
    !state.halt &&
    state.overdue.length > 0 &&
    pool.status?.phase !== 'Replacing' &&
    totalSizeOf(pool.spec) - state.overdue.length >= pool.spec.autoscaling.min;
  // Each of these expects the present sizes, so the others wait for the next scan.
  const resizes = [
    growZones(state, up),
    drained.length > 0 ? [removeNodes(state, drained)] : [],
    givesUp ? [removeOverdue(state)] : [],
  ].find((actions) => actions.length > 0);

  const lastScaleDownFailure = failed.length > 0 ? now : last.lastScaleDownFailure;
  return {
    resizes: resizes ?? [],
    report: {
      nodes,
      pods: up.decisions.map(({ pod, verdict, zone, message }) => ({
        pod: keyOf(pod),
        uid: pod.metadata.uid,
        verdict,
        ...(zone && { zone }),
        ...(message && { message }),
      })),
      ...(lastScaleUp && { lastScaleUp }),
      ...(lastScaleDownFailure && { lastScaleDownFailure }),
    },
    actions: [
      ...members.flatMap((member) => markNode(state, member, reportOf(member))),
      ...evictions,
    ],
    events: [
      ...refusalEvents(state, up, scanIntervalMs),
      ...failed.flatMap((member) => failureEvents(state, member)),
    ],
  };
}
