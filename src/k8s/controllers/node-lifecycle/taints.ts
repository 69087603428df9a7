/**
 * Converts node conditions into taints, which keep Pods off unhealthy nodes. Upstream:
 * pkg/controller/nodelifecycle/node_lifecycle_controller.go.
 */
import { keyOf } from '../../../api/object.ts';
import type { Node, NodeCondition, Taint } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import {
  defineController,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
  formatReason,
  type Reason,
} from '../../client/index.ts';

export const notReadyTaint = 'node.kubernetes.io/not-ready';
export const unreachableTaint = 'node.kubernetes.io/unreachable';
const unschedulable = 'node.kubernetes.io/unschedulable';

/** Condition → status → taint key. */
const taintKeys: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: { False: notReadyTaint, Unknown: unreachableTaint },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
};
const managed = new Set([
  unschedulable,
  ...Object.values(taintKeys).flatMap((byStatus) => Object.values(byStatus)),
]);

export function readyCondition({ status }: Node): NodeCondition | undefined {
  const conditions = status?.conditions ?? [];
  // `find` is slow on frozen arrays, and every round asks this several times for each node.
  for (let i = 0; i < conditions.length; i++)
    if (conditions[i]?.type === 'Ready') return conditions[i];
  return undefined;
}

/** Keeps a node's NoSchedule taints in sync with its conditions. */
export const nodeTaintController = defineController({
  name: 'node-controller',
  workers: 8,
  watches: { Node: ({ metadata }) => [metadata.name] },
  reconcile,
});

function reconcile(view: ReconcileView, name: string): ReconcileResult {
  const node = view.get('Node', name);
  if (node === undefined) return nothingToDo;
  const wanted = wantedKeys(node);
  const taints = node.spec.taints ?? [];
  const present = taints.filter(({ key, effect }) => effect === 'NoSchedule' && managed.has(key));
  const missing = [...wanted].filter((key) => !present.some((taint) => taint.key === key));
  const surplus = present.filter(({ key }) => !wanted.has(key));
  if (missing.length === 0 && surplus.length === 0) return nothingToDo;
  const time = formatTime(view.nowMs);
  const added = missing.map((key): Taint => ({ key, effect: 'NoSchedule', timeAdded: time }));
  const next = [...taints.filter((taint) => !surplus.includes(taint)), ...added];
  return { writes: [writeTaints(node, next, describe(name, missing, surplus))] };
}

function wantedKeys({ spec, status }: Node): ReadonlySet<string> {
  const keys = new Set<string>();
  for (const condition of status?.conditions ?? []) {
    const key = taintKeys[condition.type]?.[condition.status];
    if (key !== undefined) keys.add(key);
  }
  if (spec.unschedulable) keys.add(unschedulable);
  return keys;
}

/** Returns the reason for a change of taints. Several changes at once are joined and not translated. */
function describe(name: string, missing: readonly string[], surplus: readonly Taint[]): Reason {
  const changes = [
    ...missing.map((key): Reason => ['{} has become {}', name, key]),
    ...surplus.map(({ key }): Reason => ['{} is no longer {}', name, key]),
  ];
  return changes.length > 1 ? ['{}', changes.map(formatReason).join(', ')] : (changes[0] as Reason);
}

/** Replaces a node's taints, unless the node has changed in the meantime. */
export const writeTaints = (node: Node, taints: readonly Taint[], because: Reason): ApiWrite => ({
  verb: 'patch',
  kind: 'Node',
  key: keyOf(node),
  patch: 'merge',
  body: {
    metadata: { resourceVersion: node.metadata.resourceVersion },
    spec: { taints: taints.length === 0 ? null : taints },
  },
  because,
});

/** Returns the taints with NoExecute taints swapped, or undefined if nothing changes. */
export function swapNoExecute(
  node: Node,
  add: string | undefined,
  remove: readonly string[],
  nowMs: number,
): readonly Taint[] | undefined {
  const taints = node.spec.taints ?? [];
  const kept = taints.filter(({ key, effect }) => effect !== 'NoExecute' || !remove.includes(key));
  const isThere = kept.some(({ key, effect }) => effect === 'NoExecute' && key === add);
  if (kept.length === taints.length && (add === undefined || isThere)) return undefined;
  if (add === undefined || isThere) return kept;
  return [...kept, { key: add, effect: 'NoExecute', timeAdded: formatTime(nowMs) }];
}

/** Whether an administrator has declared that the node is shut down. */
export const isOutOfService = ({ spec }: Node): boolean =>
  spec.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service') ?? false;
