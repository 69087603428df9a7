/** Builds the view of a Pod from its API object and the real state of the container runtime. */
import type { Container, ContainerStatus, Pod } from '../../api/types.gen.ts';
import { isPodFinished, isPodReady } from '../../api/kinds/pod/queries.ts';
import { podSummary } from '../../api/kinds/pod/status-text.ts';
import { usesOf } from './card-view.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { ContainerView, DisplayState, PodView, Wait } from '../views.ts';

/** The container runtime's state of one Pod. */
export interface RuntimeFacts {
  /** PID of the pause process; 0 when there is none. */
  pausePid: number;
  /** The sandbox id. */
  sandbox?: string;
  ip: string;
  /** The sandbox's open TCP ports. */
  listening?: readonly number[];
  loopbackPorts?: readonly number[];
  /** Whether a stand-in also answers on other ports. */
  hasFallback?: boolean;
  readonly containers: Map<string, ContainerFacts>;
}

export interface ContainerFacts {
  readonly state: string;
  readonly attempt: number;
  readonly image: string;
  /** When the current state will time out, in simulated ms. */
  readonly dueAt: number | undefined;
  readonly since: number;
  readonly isStandIn: boolean;
}

/** An image pull in progress. */
export interface PullFacts {
  readonly since: number;
  readonly until: number;
}

export interface PodViewContext {
  readonly epoch: number;
  readonly runtime: RuntimeFacts | undefined;
  readonly assumptions?: PodView['assumptions'];
  readonly isNodeLost: boolean;
  readonly isMachineOff?: boolean;
  /** A hollow node has no container runtime, so the Pod's status says whether a container runs. */
  readonly isHollow?: boolean;
  readonly pullOf: (image: string) => PullFacts | undefined;
}

export function podView(pod: Pod, context: PodViewContext): PodView {
  const { metadata, spec, status } = pod;
  const summary = podSummary(pod);
  const own = containerViews(pod, context);
  const isPulling = own.some(({ look }) => look === 'pulling');
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  const ip = context.runtime?.ip || status?.podIP;
  return {
    uid: metadata.uid,
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    ...(spec?.nodeName === undefined ? {} : { node: spec.nodeName }),
    ...(ip === undefined || ip === '' ? {} : { ip }),
    look: podDisplayState(pod, summary.reason, context, isPulling),
    status: summary.reason,
    ready: `${summary.ready}/${summary.total}`,
    labels: metadata.labels ?? {},
    ...(owner === undefined ? {} : { owner: owner.uid }),
    ...(context.runtime?.pausePid ? { pausePid: context.runtime.pausePid } : {}),
    hostNetwork: spec?.hostNetwork === true,
    containers: own,
    ...(context.assumptions?.length ? { assumptions: context.assumptions } : {}),
    ...graceOf(pod, context.epoch),
    ...usesOf(pod, pod.metadata.namespace),
    createdAt: (parseTime(metadata.creationTimestamp) ?? context.epoch) - context.epoch,
  };
}

function podDisplayState(
  pod: Pod,
  reason: string,
  context: PodViewContext,
  isPulling: boolean,
): DisplayState {
  if (pod.metadata.deletionTimestamp !== undefined) return 'terminating';
  if (context.isNodeLost) return 'unknown';
  if (isPodFinished(pod)) return pod.status?.phase === 'Succeeded' ? 'succeeded' : 'failed';
  if (/BackOff$|^Err|^Invalid|Error$/.test(reason)) return 'backoff';
  if (pod.status?.phase === 'Running') return isPodReady(pod) ? 'ready' : 'running';
  if (isPulling) return 'pulling';
  return pod.spec?.nodeName === undefined ? 'pending' : 'creating';
}

function graceOf(pod: Pod, epoch: number): { grace?: Wait } {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
  if (deletionTimestamp === undefined) return {};
  const until = (parseTime(deletionTimestamp) ?? 0) - epoch;
  return { grace: { since: until - deletionGracePeriodSeconds * 1000, until } };
}

function containerViews(pod: Pod, context: PodViewContext): ContainerView[] {
  const { spec, status } = pod;
  const view =
    (isInit: boolean, statuses: readonly ContainerStatus[] | undefined) => (container: Container) =>
      containerView(
        container,
        statuses?.find(({ name }) => name === container.name),
        isInit,
        context,
      );
  return [
    ...(spec?.initContainers ?? []).map(view(true, status?.initContainerStatuses)),
    ...(spec?.containers ?? []).map(view(false, status?.containerStatuses)),
  ];
}

function containerView(
  container: Container,
  status: ContainerStatus | undefined,
  isInit: boolean,
  context: PodViewContext,
): ContainerView {
  const facts = context.runtime?.containers.get(container.name);
  const pull = context.pullOf(container.image ?? '');
  const isRunning = facts?.state === 'running';
  const isPulling = pull !== undefined && !isRunning && facts?.state !== 'exited';
  const [look, statusText] = isPulling
    ? (['pulling', 'Pulling'] as const)
    : containerDisplayState(
        context.isHollow && status?.state?.running ? 'running' : facts?.state,
        status,
      );
  const wait = isPulling
    ? { since: pull.since, until: pull.until }
    : waitOf(container, facts, status, context.epoch);
  return {
    name: container.name,
    image: container.image ?? '',
    ...(facts?.isStandIn === true ? { isStandIn: true } : {}),
    isInit,
    look,
    status: statusText,
    isReady: status?.ready === true,
    restarts: status?.restartCount ?? 0,
    ...(wait === undefined || context.isMachineOff ? {} : { wait }),
  };
}

/**
 * Returns a container's display state and status text. The runtime decides whether it runs; the
 * kubelet's status explains why it does not.
 */
function containerDisplayState(
  state: string | undefined,
  status: ContainerStatus | undefined,
): readonly [DisplayState, string] {
  const waiting = status?.state?.waiting?.reason;
  const ended = status?.state?.terminated;
  if (state === 'running') return [status?.ready === true ? 'ready' : 'running', 'Running'];
  if (state === 'stopping') return ['terminating', 'Stopping'];
  if (waiting !== undefined && /BackOff$|^Err|Error$/.test(waiting)) return ['backoff', waiting];
  if (state !== undefined && state !== 'exited' && state !== 'removed')
    return ['creating', 'Creating'];
  if (ended !== undefined) {
    return [ended.exitCode === 0 ? 'succeeded' : 'failed', ended.reason ?? 'Terminated'];
  }
  if (state === 'exited') return ['failed', 'Exited'];
  return waiting === undefined ? ['pending', 'Waiting'] : ['creating', waiting];
}

/** Returns the stop or back-off wait. `back-off 1m20s restarting…` counts from the last exit. */
function waitOf(
  { image }: Container,
  facts: ContainerFacts | undefined,
  status: ContainerStatus | undefined,
  epoch: number,
): Wait | undefined {
  if (facts?.state === 'stopping' && facts.dueAt !== undefined) {
    return { since: facts.since, until: facts.dueAt };
  }
  const waiting = status?.state?.waiting;
  if (waiting?.reason !== 'CrashLoopBackOff') return undefined;
  // The status lags behind a restart and a new image, which both end the back-off.
  if (facts && (facts.state === 'running' || facts.image !== image)) return undefined;
  const found = /back-off (?:(\d+)m)?(?:(\d+)s)?/.exec(waiting.message ?? '');
  const finished = parseTime(status?.lastState?.terminated?.finishedAt ?? '');
  if (found === null || finished === undefined) return undefined;
  const since = finished - epoch;
  return { since, until: since + (Number(found[1] ?? 0) * 60 + Number(found[2] ?? 0)) * 1000 };
}
