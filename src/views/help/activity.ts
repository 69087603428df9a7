/** Finds the work on some objects that is under way, and will end by itself unless the diagnosis finds a cause. */
import { isPodReady } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import { isReachable, probedMs } from '../../lesson/check/settled.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { HelpActivity } from './message.ts';

/** A Pod that takes longer than this to start or to end, besides its probes, is not trusted to. */
const startMs = 90_000;
/** The time for a kubelet to remove a Pod after its grace period. */
const removalMs = 10_000;

export function activityOf(
  objects: readonly ApiObject[],
  world: ObservedWorld,
): HelpActivity | undefined {
  const { cluster } = world.observer;
  const planes = world.definition.machines.filter(({ role }) => role === 'control-plane');
  if (planes.length > 0 && !planes.some(({ name }) => isReachable(name, cluster))) return undefined;
  for (const object of objects) {
    const { kind, metadata } = object;
    const pod = kind === 'Pod' ? (object as Pod) : undefined;
    const name = kind === 'Node' ? metadata.name : pod?.spec.nodeName;
    const node = name === undefined ? undefined : cluster.find<Node>('Node', name);
    if (name === undefined || node === undefined) continue;
    const isLost = !isReachable(name, cluster);
    const isReady = node.status?.conditions?.some(
      ({ type, status }) => type === 'Ready' && status === 'True',
    );
    if (isLost && isReady) return { does: 'notice', kind: 'Node', name };
    const does = pod && (isLost ? evictionOf(pod) : isReady && workOf(pod, world));
    if (does) return { does, kind, name: metadata.name };
  }
  return undefined;
}

function evictionOf({ metadata, spec }: Pod): 'evict' | undefined {
  const toleration = spec.tolerations?.find(({ key }) => key === 'node.kubernetes.io/unreachable');
  return toleration?.tolerationSeconds !== undefined && !metadata.deletionTimestamp
    ? 'evict'
    : undefined;
}

function workOf(pod: Pod, { epoch, now, lesson }: ObservedWorld): HelpActivity['does'] | undefined {
  const { metadata, spec, status } = pod;
  const since = (time = ''): number => epoch + now - Date.parse(time);
  if (metadata.deletionTimestamp)
    return since(metadata.deletionTimestamp) < removalMs ? 'stop' : undefined;
  const containers = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ];
  if (containers.some(({ state }) => /ImagePull|ConfigError/.test(state?.waiting?.reason ?? '')))
    return 'retry';
  const hasFailed = containers.some(
    ({ state, restartCount }) =>
      restartCount > 0 ||
      state?.terminated?.exitCode ||
      /Err|BackOff|Invalid/.test(state?.waiting?.reason ?? ''),
  );
  const isLate =
    since(status?.startTime ?? metadata.creationTimestamp) >
    startMs + Math.max(...spec.containers.map(probedMs));
  if (hasFailed || isLate || /Succeeded|Failed/.test(status?.phase ?? '')) return undefined;
  // A Pod that was running before the step, and is not ready, is failing its probe.
  const isOld =
    status?.phase === 'Running' &&
    since(status.startTime) > now - (lesson?.currentStep?.begunAt ?? 0) + 1_000;
  if (!isPodReady(pod)) return isOld ? undefined : 'start';
  return metadata.ownerReferences?.[0]?.kind === 'Job' ? 'run' : undefined;
}
