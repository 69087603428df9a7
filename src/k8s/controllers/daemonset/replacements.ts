/**
 * Replaces a DaemonSet's Pods of old templates, within a budget of nodes. The rules are those of
 * pkg/controller/daemon/update.go.
 */
import { isPodActive, isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { ApiWrite, Reason } from '../../client/index.ts';
import { countBy, take } from '../collections.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import { isTerminating } from '../owner.ts';
import { createPod, deletePod } from '../pod-control.ts';
import type { Coverage } from './coverage.ts';
import { daemonPod, targetNode } from './daemon-pod.ts';

/** The state of the update on one node. */
interface Progress {
  /** Whether the node already uses a unit of the budget. */
  readonly isBusy: boolean;
  readonly next?: Step;
}

/** The deletion of an old Pod, or the creation of its successor. */
interface Step {
  readonly verb: 'create' | 'delete';
  readonly old: Pod;
  readonly needsBudget: boolean;
}

const idle: Progress = { isBusy: false };
const busy: Progress = { isBusy: true };

/** Classifies a node under maxUnavailable. A later reconcile finds it empty, and creates a Pod. */
function deleteFirst({ isOld, isAvailable }: Coverage, pods: readonly Pod[]): Progress {
  const pod = pods.find((pod) => !isTerminating(pod));
  if (pod === undefined) return busy;
  const isServing = isAvailable(pod);
  if (!isOld(pod)) return isServing ? idle : busy;
  return { isBusy: !isServing, next: { verb: 'delete', old: pod, needsBudget: isServing } };
}

/** Classifies a node under maxSurge. */
function createFirst({ isOld, isAvailable }: Coverage, pods: readonly Pod[]): Progress {
  const active = pods.filter(isPodActive);
  const old = active.find(isOld);
  if (old === undefined) return idle;
  const other = active.find((pod) => pod !== old);
  if (other === undefined)
    return { isBusy: false, next: { verb: 'create', old, needsBudget: isAvailable(old) } };
  const isReplaced =
    active.length === 2 && !isOld(other) && (isAvailable(other) || !isPodReady(old));
  return isReplaced ? { isBusy: false, next: { verb: 'delete', old, needsBudget: false } } : busy;
}

export function planReplacements(coverage: Coverage): ApiWrite[] {
  const { set, hash, wanted, settled, isSurging } = coverage;
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  if (type === 'OnDelete') return [];
  const classify = isSurging ? createFirst : deleteFirst;
  const limit = isSurging ? rollingUpdate?.maxSurge : rollingUpdate?.maxUnavailable;
  const budget = Math.max(1, resolveIntOrPercent(limit ?? 1, wanted.length + settled, Math.ceil));
  const nodes = wanted.map(({ pods }) => classify(coverage, pods));
  const steps = nodes.map(({ next }) => next).filter((step) => step !== undefined);
  const free = steps.filter(({ needsBudget }) => !needsBudget);
  const limited = steps.filter(({ needsBudget }) => needsBudget);
  const left = budget - countBy(nodes, ({ isBusy }) => isBusy);
  return [...free, ...take(limited, left)].map(({ verb, old }) => {
    const because: Reason = [
      '{} is of an old template of {}',
      old.metadata.name,
      set.metadata.name,
    ];
    return verb === 'delete'
      ? deletePod(set, old, because)
      : createPod(set, daemonPod(set, targetNode(old), hash), because);
  });
}
