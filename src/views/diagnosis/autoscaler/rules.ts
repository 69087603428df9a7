/** The rules that report the cluster autoscaler's verdicts. */
import { podCondition } from '../../../api/kinds/pod/queries.ts';
import { poolName, poolZones, totalSizeOf } from '../../../api/node-pool.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { scanIntervalMs } from '../../../programs/cloud/autoscaler/scan.ts';
import type { RuleFinding } from '../diagnosis.ts';
import {
  describeCommand,
  type Examination,
  type Findings,
  linkTo,
  type Rules,
} from '../examination.ts';
import { autoscaledPoolOf, type Verdict, verdictsOn } from './verdicts.ts';

const read = (object: ApiObject, { cluster, world }: Examination): Verdict[] =>
  verdictsOn(object, cluster, world.epoch + world.now);

function findingOf({ about, cause }: Verdict): RuleFinding {
  // Unlike a budget or an annotation, a volume is not meant to keep its node.
  const isFinal = /^(AtMaximum|ZoneFull|ClusterUnhealthy|LocalStorage)$/.test(cause.verdict);
  const hasEvent = /^(AtMaximum|ZoneFull|NodeComing|FitsNoNewNode)$/.test(cause.verdict);
  return {
    cause,
    command: hasEvent ? describeCommand(about) : `kubectl get nodepool ${poolName} -o yaml`,
    mayBeIntended: !isFinal,
  };
}

/** Combines the reasons why no present node fits a Pod with the autoscaler's verdict. */
export function withScaleUpVerdict(
  pod: Pod,
  findings: Findings,
  examination: Examination,
): Findings {
  const pool = autoscaledPoolOf(examination.cluster);
  if (pool === undefined) return findings;
  const [verdict] = read(pod, examination);
  if (verdict === undefined) {
    const { reason, lastTransitionTime } = podCondition(pod, 'PodScheduled') ?? {};
    const awaitsScan =
      pool.spec.autoscaling.enabled &&
      reason === 'Unschedulable' &&
      examination.since(lastTransitionTime) < scanIntervalMs + 2_000;
    return awaitsScan ? [] : findings;
  }
  const own = findingOf(verdict);
  if (verdict.cause.verdict === 'NodeComing') return [own];
  return own.mayBeIntended ? [...findings, own] : [own, ...findings];
}

/** Whether a verdict is news. Nobody asks why a pool with one node for each zone does not shrink. */
function isWorthSaying({ cause }: Verdict, { cluster }: Examination): boolean {
  const pool = autoscaledPoolOf(cluster);
  if (cause.is === 'scaleUpVerdict' || !/^(AtMinimum|AutoscalingOff)$/.test(cause.verdict))
    return true;
  return pool !== undefined && totalSizeOf(pool.spec) > poolZones.length;
}

const examine = (object: ApiObject, examination: Examination): Findings =>
  read(object, examination)
    .filter((verdict) => isWorthSaying(verdict, examination))
    .map((verdict) => ({
      ...findingOf(verdict),
      ...(verdict.about.kind !== object.kind && { chain: [linkTo(verdict.about)] }),
    }));

export const autoscalerRules: Rules = { kinds: { Node: examine, NodePool: examine } };
