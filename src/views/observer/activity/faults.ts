/** Narrates the faults that the learner injects, and machines powering on and off. */
import { isPodFinished } from '../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { FaultRecord, HollowPowerRecord, PowerRecord } from '../../../trace/records.ts';
import type { ActivityType } from '../../views.ts';
import { type ActivityDraft, draft, learner, narratedMachine, narratedObjectOf } from './draft.ts';
import { waitOn } from './waits.ts';
import type { MachineFacts } from '../machine-view.ts';

/** Patterns for the `what` text of fault records. */
const faultPatterns: readonly (readonly [RegExp, ActivityType])[] = [
  [/^power off (?<machine>\S+)$/, 'powered-off'],
  [/^cut the cable of (?<machine>\S+)$/, 'cable-cut'],
  [/^mend the cable of (?<machine>\S+)$/, 'cable-mended'],
  [/^kill -9 (?<pid>\d+) on (?<machine>\S+)$/, 'process-killed'],
  [/^systemctl stop (?<unit>\S+) on (?<machine>\S+)$/, 'unit-stopped'],
  [/^systemctl start (?<unit>\S+) on (?<machine>\S+)$/, 'unit-started'],
  [/^kill the pause process of (?<pod>\S+)$/, 'pause-killed'],
  [/^kill container (?<container>\S+) of (?<pod>\S+)$/, 'container-killed'],
  [/^hold (?<component>\S+)$/, 'component-held'],
  [/^step (?<component>\S+)$/, 'component-stepped'],
  [/^release (?<component>\S+)$/, 'component-released'],
];

export function faultActivity(
  at: number,
  { what }: FaultRecord,
  cluster: ClusterState,
  machines: ReadonlyMap<string, MachineFacts>,
): ActivityDraft | undefined {
  for (const [form, did] of faultPatterns) {
    const found = form.exec(what)?.groups;
    if (found === undefined) continue;
    if (found['component'] !== undefined)
      return draft(at, learner, did, { facts: { ...found }, about: `${what} ${at}` });
    const { machine, pod: name, pid, ...facts } = found;
    if (machine === undefined) {
      const pod = [...cluster.of<Pod>('Pod').values()].find((each) => each.metadata.name === name);
      return draft(at, learner, did, {
        things: pod === undefined ? [] : [narratedObjectOf(pod)],
        facts,
        about: facts['container'] ?? '',
      });
    }
    const options = { things: [narratedMachine(machine)], about: what };
    if (did === 'powered-off') {
      // A zone or a hollow node is narrated from its own record.
      if (!machines.has(machine)) return undefined;
      return draft(at, learner, did, { ...options, facts: { pods: podsOn([machine], cluster) } });
    }
    if (pid === undefined) return draft(at, learner, did, { ...options, facts });
    const components = [...(machines.get(machine)?.components.values() ?? [])];
    const component = components.find((each) => each.pid === Number(pid))?.name ?? '';
    return draft(at, learner, did, { ...options, facts: { pid, component } });
  }
  return undefined;
}

/**
 * Narrates power-on and the end of booting. A booting machine's record has the time it will be up.
 */
export function powerActivity(
  at: number,
  { machine, isOn, dueAt, isErased }: PowerRecord,
  known: MachineFacts | undefined,
): ActivityDraft | undefined {
  const things = [narratedMachine(machine)];
  const { zone, isSpare } = known?.description ?? {};
  // The creation and the deletion of a machine are narrated from their own records.
  if (isErased ? zone || isSpare : dueAt !== undefined && known?.createdAt === at) return undefined;
  if (isErased) return draft(at, learner, 'erased', { things });
  // `minikube stop` is not a fault, so nothing else narrates it.
  if (!isOn)
    return machine.startsWith('minikube') ? draft(at, learner, 'shut-down', { things }) : undefined;
  const facts = known?.system.units.has('kubelet') === true ? {} : { isBare: 1 };
  if (dueAt === undefined) return draft(at, '', 'booted', { things, facts });
  return draft(at, learner, 'powered-on', { things, wait: waitOn(machine, dueAt) });
}

/** Narrates the power of a hollow node or of a zone. */
export function hollowPowerActivity(
  at: number,
  { target, nodes, isOn }: HollowPowerRecord,
  cluster: ClusterState,
): ActivityDraft {
  const pods = podsOn(nodes, cluster);
  const did = isOn ? 'powered-on' : 'powered-off';
  return target === nodes[0]
    ? draft(at, learner, did, { things: [narratedMachine(target)], about: target, facts: { pods } })
    : draft(at, learner, `zone-${did}`, {
        facts: { zone: target, nodes: nodes.length, pods },
        about: target,
      });
}

/** Counts the unfinished Pods on some nodes, except those in kube-* namespaces. */
function podsOn(nodes: readonly string[], cluster: ClusterState): number {
  const names = new Set(nodes);
  let count = 0;
  for (const pod of cluster.of<Pod>('Pod').values()) {
    const { spec, metadata } = pod;
    if (isPodFinished(pod)) continue;
    if (names.has(spec?.nodeName ?? '') && !/^kube-/.test(metadata.namespace ?? '')) count += 1;
  }
  return count;
}
