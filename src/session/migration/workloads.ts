/** Records which Pods and containers run, and finds those that no longer do in a replay. */
import { isPodReady } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Ms, RecordedChoices } from '../../kernel/index.ts';
import type { WorkloadDifference } from '../../lib/session-difference.ts';
import { findEngine } from '../../programs/docker/engine/engine.ts';
import type { RecordedWorkloads, SavedState } from '../session-file.ts';
import type { StateDifference } from './compare-states.ts';
import { maskGeneratedValues } from '../../lib/output-digest.ts';
import type { ObservedWorld } from './replay-engine.ts';
import { nameOf } from './recorded-object.ts';

/** A Pod, or a container of Docker on the laptop. */
export interface Workload {
  readonly name: string;
  /** Its name without the random parts, which replicas share. */
  readonly group: string;
  /** `starting` is too recent to judge, because a replay may be a few seconds late or early. */
  readonly state: 'ready' | 'starting' | 'failing' | 'stopped';
  readonly restarts: number;
  /** Whether a server cannot start or has exited with an error. A signal may be the user's doing. */
  readonly hasCrashed: boolean;
}

const startingMs: Ms = 30_000;
const maxGroups = 200;

/** Returns the workloads that were created since the world opened. Those of Jobs end by themselves. */
export function workloadsOf({ definition, epoch, observer, machines }: ObservedWorld): Workload[] {
  const opened = Math.floor((epoch + definition.openAt) / 1000) * 1000;
  const { cluster } = observer;
  const pods = [...cluster.objects.values()].flatMap((object): Workload[] => {
    const { creationTimestamp = '', deletionTimestamp, ownerReferences } = object.metadata;
    if (object.kind !== 'Pod' || deletionTimestamp !== undefined) return [];
    if (Date.parse(creationTimestamp) < opened || ownerReferences?.[0]?.kind === 'Job') return [];
    const name = nameOf({ ...(object as ApiObject), cluster: cluster.clusterOf(object) ?? '' });
    const pod = object as Pod;
    const restarts = statusesOf(pod).reduce((sum, { restartCount }) => sum + restartCount, 0);
    const state = stateOf(pod, epoch + cluster.now);
    return [
      {
        name,
        group: maskGeneratedValues(name),
        state,
        restarts,
        hasCrashed: state === 'failing' && hasCrashed(pod),
      },
    ];
  });
  const laptop = machines.get(
    definition.machines.find(({ role }) => role === 'workstation')?.name ?? '',
  );
  const docker = laptop && findEngine(laptop, 'docker');
  const containers = [...(docker?.containers.values() ?? [])].map(
    ({ name, spec, image, status, exitCode, isStoppedByUser, restartCount }): Workload => {
      const hasFailed = exitCode !== 0 && !isStoppedByUser;
      return {
        name: `Container ${name}`,
        group: `Container ${spec.name === undefined ? `of ${image.repository}` : name}`,
        state: status === 'running' ? 'ready' : hasFailed ? 'failing' : 'stopped',
        restarts: restartCount,
        hasCrashed: status !== 'running' && hasFailed && isErrorCode(exitCode),
      };
    },
  );
  return [...pods, ...containers];
}

const statusesOf = ({ status }: Pod) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

const isErrorCode = (code = 0): boolean => code > 0 && code <= 128;

const hasCrashed = (pod: Pod): boolean =>
  statusesOf(pod).some(
    ({ state, lastState }) =>
      /Container.*Error$/.test(state?.waiting?.reason ?? '') ||
      (pod.spec.restartPolicy !== 'Never' &&
        isErrorCode((state?.terminated ?? lastState?.terminated)?.exitCode)),
  );

/** @param clock the time in ms since 1970. */
function stateOf(pod: Pod, clock: number): Workload['state'] {
  const isRecent = (time = ''): boolean => clock - Date.parse(time) < startingMs;
  const hasFailed = statusesOf(pod).some(({ ready, state, lastState }) => {
    const { exitCode = 0, reason } = state?.terminated ?? lastState?.terminated ?? {};
    // `Unknown` is the reason after a restart of the node.
    const hasExited = exitCode !== 0 && reason !== 'Unknown';
    if (ready) return hasExited && isRecent(state?.running?.startedAt);
    return hasExited || /^CrashLoop|Container.*Error$/.test(state?.waiting?.reason ?? '');
  });
  if (hasFailed) return 'failing';
  if (isPodReady(pod)) return 'ready';
  return isRecent(pod.metadata.creationTimestamp) ? 'starting' : 'stopped';
}

const byGroup = (workloads: readonly Workload[]): Map<string, Workload[]> => {
  const groups = new Map<string, Workload[]>();
  for (const workload of workloads) {
    const members = groups.get(workload.group) ?? [];
    members.push(workload);
    groups.set(workload.group, members);
  }
  return groups;
};

/** Returns the groups for a saved state. */
export const recordWorkloads = (
  workloads: readonly Workload[],
): Record<string, RecordedWorkloads> =>
  Object.fromEntries(
    [...byGroup(workloads)]
      .map(([group, members]) => {
        const ready = members.filter(({ state }) => state === 'ready').length;
        return [
          group,
          { ready, restarts: members.reduce((sum, one) => sum + one.restarts, 0) },
        ] as const;
      })
      .slice(-maxGroups),
  );

/**
 * Compares a replay's workloads with a saved state.
 * @param made the replay's random choices.
 */
export function compareWorkloads(
  { ready, book }: SavedState,
  replayed: readonly Workload[],
  made: RecordedChoices,
): WorkloadDifference[] {
  const groups = byGroup(replayed);
  // Every release's book has the addresses of the Pods that started, also of a static Pod without a mirror.
  const started = new Set(podsWithAddress(made).map(maskGeneratedValues));
  const neverStarted = [...new Set(podsWithAddress(book))].filter((name) => {
    const group = maskGeneratedValues(name);
    return !started.has(group) && !groups.get(group)?.some(({ state }) => state === 'starting');
  });
  const reported = new Set(neverStarted.map(maskGeneratedValues));
  const others = ready
    ? Object.entries(ready).flatMap(([group, saved]) =>
        saved.ready === 0 ? [] : compareGroup(group, saved, groups.get(group)),
      )
    : replayed
        .filter((one) => one.hasCrashed)
        .map(({ name }) => ({ what: 'unchecked', object: name }) as const);
  return [
    ...neverStarted.map((object) => ({ what: 'stopped', object }) as const),
    ...others.filter(({ object }) => !reported.has(maskGeneratedValues(object))),
  ];
}

/** Returns the groups that existed without a ready member, and that a replay lacks. */
export function missingWorkloads(
  { ready = {} }: SavedState,
  replayed: readonly Workload[],
): StateDifference[] {
  const groups = byGroup(replayed);
  return Object.entries(ready).flatMap(([object, saved]) =>
    saved.ready === 0 && !groups.has(object) ? { what: 'missing', object } : [],
  );
}

function compareGroup(
  group: string,
  saved: RecordedWorkloads,
  members?: readonly Workload[],
): WorkloadDifference[] {
  if (members === undefined) return [{ what: 'stopped', object: group }];
  const down = members.filter(({ state }) => state === 'failing' || state === 'stopped');
  const lost = down.slice(0, Math.max(0, saved.ready - (members.length - down.length)));
  if (lost.length > 0) return lost.map(({ name }) => ({ what: 'stopped', object: name }));
  const restarted = saved.restarts > 0 ? [] : members.filter(({ restarts }) => restarts > 0);
  return restarted.map(({ name }) => ({ what: 'restarted', object: name }));
}

const podsWithAddress = (book: RecordedChoices): string[] =>
  Object.keys(book).flatMap((key) => {
    const [, pod, cluster] = /^address (Pod \S+)(?: @(\S+))? \d+$/.exec(key) ?? [];
    return pod === undefined ? [] : cluster === undefined ? pod : `${pod} (${cluster})`;
  });
