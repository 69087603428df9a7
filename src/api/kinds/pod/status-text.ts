/**
 * READY, STATUS and RESTARTS of a Pod's row. The rules are those of
 * pkg/printers/internalversion/printers.go.
 */
import { parseTime } from '../../../kernel/calendar.ts';
import type { ContainerStatus, Pod } from '../../types.gen.ts';
import { since } from '../columns.ts';
import { isPodFinished, isPodReady, isPodTerminating, isSidecar, podCondition } from './queries.ts';

/** The values of a Pod's row in `kubectl get pods`. */
export interface PodSummary {
  readonly ready: number;
  readonly total: number;
  /** The text of the STATUS column. */
  readonly reason: string;
  readonly restarts: number;
  /** RFC 3339; absent when nothing restarted. */
  readonly lastRestart: string | undefined;
}

// A cache, because three columns need the summary of the same frozen Pod.
const summaries = new WeakMap<Pod, PodSummary>();

export function podSummary(pod: Pod): PodSummary {
  const known = summaries.get(pod);
  if (known !== undefined) return known;
  const summary = summarize(pod);
  summaries.set(pod, summary);
  return summary;
}

/** Formats the RESTARTS column: `3 (2m6s ago)`. */
export function restartsText(pod: Pod, nowMs: number): string {
  const { restarts, lastRestart } = podSummary(pod);
  if (restarts === 0 || lastRestart === undefined) return `${restarts}`;
  return `${restarts} (${since(lastRestart, nowMs)} ago)`;
}

function summarize(pod: Pod): PodSummary {
  const init =
    pod.spec?.initContainers || pod.status?.initContainerStatuses ? initProgressOf(pod) : noInit;
  // The copy is for speed: array methods are slow on frozen arrays.
  const regular = init.isDone ? [...(pod.status?.containerStatuses ?? [])] : [];
  const serving = regular.filter(isServing).length;
  const reason =
    deletionText(pod) ?? problemOf(regular.find(problemOf)) ?? init.text ?? phaseText(pod);
  const counted = [...init.counted, ...regular.reverse()];
  return {
    ready: init.readySidecars + serving,
    reason: reason === 'Completed' && serving > 0 ? readinessText(pod) : reason,
    restarts: counted.reduce((sum, { restartCount }) => sum + restartCount, 0),
    lastRestart: counted.reduce(laterRestart, undefined),
    total: (pod.spec?.containers?.length ?? 0) + init.sidecars,
  };
}

/** The share of the init containers in a Pod's row. */
interface InitProgress {
  readonly isDone: boolean;
  readonly sidecars: number;
  readonly readySidecars: number;
  /** The statuses whose restarts are shown. */
  readonly counted: readonly ContainerStatus[];
  /** The state of the init container that blocks the later ones, such as `Init:1/2`. */
  readonly text: string | undefined;
}

const noInit: InitProgress = {
  isDone: true,
  sidecars: 0,
  readySidecars: 0,
  counted: [],
  text: undefined,
};

function initProgressOf(pod: Pod): InitProgress {
  const containers = [...(pod.spec?.initContainers ?? [])];
  const statuses = [...(pod.status?.initContainerStatuses ?? [])];
  const sidecars = new Set(containers.filter(isSidecar).map(({ name }) => name));
  const blocker = statuses.find(
    (one) => !hasSucceeded(one) && !(one.started && sidecars.has(one.name)),
  );
  const passed = blocker ? statuses.slice(0, statuses.indexOf(blocker)) : statuses;
  const reached = statuses.slice(0, passed.length + 1);
  const isDone = !blocker || podCondition(pod, 'Initialized')?.status === 'True';
  return {
    isDone,
    sidecars: sidecars.size,
    readySidecars: passed.filter((one) => one.ready && !hasSucceeded(one)).length,
    counted: isDone ? reached.filter(({ name }) => sidecars.has(name)) : reached,
    text: blocker && `Init:${initProblemOf(blocker) || `${passed.length}/${containers.length}`}`,
  };
}

const hasSucceeded = ({ state }: ContainerStatus): boolean => state?.terminated?.exitCode === 0;

const isServing = (status: ContainerStatus): boolean =>
  status.ready && !!status.state?.running && !problemOf(status);

/** Returns the reason why a regular container does not run, if its status gives one. */
const problemOf = (status: ContainerStatus | undefined): string | undefined =>
  status && (status.state?.waiting?.reason || terminationText(status));

function initProblemOf(status: ContainerStatus): string | undefined {
  const waiting = status.state?.waiting?.reason;
  return terminationText(status) ?? (waiting === 'PodInitializing' ? undefined : waiting);
}

function terminationText({ state }: ContainerStatus): string | undefined {
  if (!state?.terminated) return undefined;
  const { reason, signal, exitCode } = state.terminated;
  return reason || (signal ? `Signal:${signal}` : `ExitCode:${exitCode}`);
}

function deletionText(pod: Pod): string | undefined {
  if (!isPodTerminating(pod)) return undefined;
  if (pod.status?.reason === 'NodeLost') return 'Unknown';
  return isPodFinished(pod) ? undefined : 'Terminating';
}

function phaseText({ status }: Pod): string {
  const isGated = [...(status?.conditions ?? [])].some(
    ({ type, reason }) => type === 'PodScheduled' && reason === 'SchedulingGated',
  );
  return isGated ? 'SchedulingGated' : status?.reason || status?.phase || '';
}

const readinessText = (pod: Pod): string => (isPodReady(pod) ? 'Running' : 'NotReady');

/** Returns the time of a container's last restart if it is after `latest`, or else `latest`. */
function laterRestart(
  latest: string | undefined,
  { lastState }: ContainerStatus,
): string | undefined {
  const time = lastState?.terminated?.finishedAt;
  if (!time) return latest;
  return !latest || (parseTime(time) ?? 0) > (parseTime(latest) ?? 0) ? time : latest;
}
