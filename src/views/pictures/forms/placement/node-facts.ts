/** Reads each node's real state, and what the control plane believes about it. */
import type { Lease, Node, Pod, Taint } from '../../../../api/types.gen.ts';
import { nodeMonitorGracePeriodMs } from '../../../../k8s/controllers/node-lifecycle/grace-period.ts';
import { parseTime } from '../../../../kernel/calendar.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { parseGoDuration } from '../../../../lib/go/duration.ts';
import { isForCluster } from '../../../machine-views.ts';
import { isCustomLabel, notReadyOf } from '../../../observer/machine-view.ts';
import type { FormContext } from '../../form.ts';

export interface NodeFacts {
  /** The machine's name. */
  readonly name: string;
  /** Undefined if the machine has not joined, or its Node was deleted. */
  readonly node: Node | undefined;
  readonly isControlPlane: boolean;
  readonly fault: 'poweredOff' | 'cableCut' | undefined;
  readonly failedAt: Ms | undefined;
  readonly back: { readonly at: Ms; readonly how: 'poweredOn' | 'reconnected' } | undefined;
  readonly isReady: boolean;
  readonly readinessChangedAt: Ms | undefined;
  readonly reportedAt: Ms | undefined;
  readonly reportIntervalMs: number;
  /** When a report was due that has not come. */
  readonly silentAt: Ms | undefined;
  /** Those that evict come first. The one that mirrors a cordon is left out. */
  readonly taints: readonly Taint[];
  readonly taintedAt: Ms | undefined;
  readonly cordonedAt: Ms | undefined;
  readonly labels: readonly string[];
  readonly labelsBefore: readonly string[];
  readonly labelledAt: Ms | undefined;
}

/** A report may be this late before it counts as missing. */
const slackMs = 2_000;

const labelsOf = (node: Node | undefined): string[] =>
  Object.entries(node?.metadata.labels ?? {})
    .filter(([key]) => isCustomLabel(key))
    .map(([key, value]) => `${key}=${value}`);

const taintsOf = (node: Node | undefined): Taint[] =>
  (node?.spec?.taints ?? [])
    .filter(({ key }) => key !== 'node.kubernetes.io/unschedulable')
    .toSorted((a, b) => Number(b.effect === 'NoExecute') - Number(a.effect === 'NoExecute'));

const isReady = (node: Node | undefined): boolean =>
  node !== undefined && notReadyOf(node) === undefined;

export function readNodes({ observer, changes, world }: FormContext): NodeFacts[] {
  const { machines, cluster, hollow } = observer;
  const names = [
    ...[...machines.values()].flatMap(({ description }) =>
      isForCluster(description) ? description.name : [],
    ),
    ...[...cluster.of('Node').values()].flatMap(({ metadata: { name } }) =>
      hollow?.has(name) ? name : [],
    ),
  ];
  const leases = new Map(
    [...cluster.of<Lease>('Lease').values()]
      .filter(({ metadata }) => metadata.namespace === 'kube-node-lease')
      .map(({ metadata, spec }) => [metadata.name, spec]),
  );
  const switches = [...changes.ofType('power'), ...changes.ofType('cable')].toSorted(
    (a, b) => a.at - b.at,
  );
  const timeOf = (text: string | undefined): Ms | undefined => {
    const time = parseTime(text ?? '');
    return time && time - world.epoch;
  };

  return names.map((name) => {
    const [machine, node] = [machines.get(name), observer.nodeOn(name)];
    const own = node ? changes.writesOf(node) : [];
    const changedAt = (read: (version: Node) => unknown): Ms | undefined =>
      own.findLast(
        ({ record, previous }) =>
          previous && read(previous as Node) !== read(record.object as Node),
      )?.at;
    const isOn = machine?.isOn ?? hollow?.isOn(name);
    const fault = isOn ? (machine?.isCableCut ? 'cableCut' : undefined) : 'poweredOff';
    const switched = switches.findLast(({ record }) => record.machine === name);
    const lease = leases.get(node?.metadata.name ?? '');
    const reportedAt = timeOf(lease?.renewTime);
    // A kubelet renews its Lease four times within its duration.
    const reportIntervalMs = ((lease?.leaseDurationSeconds ?? 40) * 1000) / 4;
    const dueAt = (reportedAt ?? Infinity) + reportIntervalMs;
    const taints = taintsOf(node);
    const [first] = taints;
    return {
      name,
      node,
      fault,
      reportedAt,
      reportIntervalMs,
      taints,
      isControlPlane: machine?.description.role === 'control-plane',
      failedAt: fault && switched?.at,
      back:
        switched && !fault
          ? { at: switched.at, how: switched.record.type === 'power' ? 'poweredOn' : 'reconnected' }
          : undefined,
      isReady: isReady(node),
      readinessChangedAt: changedAt(isReady),
      silentAt: world.now > dueAt + slackMs ? dueAt : undefined,
      taintedAt:
        first &&
        (changedAt((version) =>
          taintsOf(version).some(({ key, effect }) => key === first.key && effect === first.effect),
        ) ??
          timeOf(first.timeAdded)),
      cordonedAt: node?.spec?.unschedulable
        ? changedAt(({ spec }) => spec?.unschedulable)
        : undefined,
      labels: labelsOf(node),
      labelsBefore: labelsOf((own[0]?.previous as Node | undefined) ?? node),
      labelledAt: changedAt((version) => labelsOf(version).join()),
    };
  });
}

/** Returns how long the control plane waits for a node's report. */
export function readGraceMs({ observer }: FormContext): number {
  const flag = '--node-monitor-grace-period=';
  const manager = [...observer.cluster.of<Pod>('Pod').values()].find(
    ({ metadata }) => metadata.labels?.['component'] === 'kube-controller-manager',
  );
  const given = manager?.spec.containers[0]?.command?.findLast((word) => word.startsWith(flag));
  return parseGoDuration(given?.slice(flag.length) ?? '') ?? nodeMonitorGracePeriodMs;
}
