/** Reads what is inside a Pod, and what happened to it. */
import { isSidecar } from '../../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../../api/object.ts';
import type { Container, Pod } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { ContainerView, PodView } from '../../../views.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted } from '../../object-items.ts';
import {
  type ContainerHistory,
  containerHistory,
  emptyHistory,
  historyOfPod,
  podHistories,
  type PodHistory,
  runtimeViewOf,
  subjectPods,
} from '../../pod-history.ts';
import { momentAt } from '../../shown-moments.ts';

interface EarlierContainer {
  readonly image: string;
  readonly variables: readonly string[];
  readonly problem: string | undefined;
}

export interface ContainerFacts extends ContainerView, ContainerHistory {
  readonly role: 'container' | 'initContainer' | 'sidecar';
  /** Its path in the manifest. */
  readonly path: string;
  readonly variables: readonly string[];
  /** The exit code of its last run, unless it runs now. */
  readonly exitCode: number | undefined;
  readonly wasOomKilled: boolean;
  /** Set once it is ready with another image than before. */
  readonly earlier: EarlierContainer | undefined;
}

export interface PodFacts {
  readonly pod: Pod;
  readonly view: PodView;
  readonly containers: readonly ContainerFacts[];
  /** Empty while no pause container holds one. */
  readonly address: string;
  readonly killedPause: { readonly at: Ms; readonly address: string } | undefined;
  readonly newPauseAt: Ms | undefined;
  readonly keptAddressAt: Ms | undefined;
  readonly deletedAt: Ms | undefined;
  /** When the kubelet had stopped the containers of the deleted Pod. */
  readonly stoppedAt: Ms | undefined;
  readonly isGone: boolean;
  /** Whether it is gone from its node too. After a forced deletion, it runs until the kubelet stops it. */
  readonly isStopped: boolean;
  readonly isNodeOff: boolean;
  readonly isKubeletDown: boolean;
}

/** Reads the subject's most recently changed Pod. An owner's deleted Pods come last. */
export function readPod(context: FormContext): PodFacts | undefined {
  const histories = podHistories(context.changes);
  const rankOf = (pod: Pod): number =>
    pod.metadata.ownerReferences && isDeleted(pod, context)
      ? -1
      : (histories.get(pod.metadata.uid)?.changedAt ?? 0);
  const [pod] = subjectPods(context).toSorted((a, b) => rankOf(b) - rankOf(a));
  return pod && factsOf(pod, historyOfPod(pod, histories), context);
}

function factsOf(pod: Pod, history: PodHistory, context: FormContext): PodFacts {
  const { observer } = context;
  const { sandboxes, deletedAt } = history;
  const view = runtimeViewOf(pod, context);
  const isGone = isDeleted(pod, context);
  const isHollow = observer.hollow?.has(view.node ?? '') === true;
  const machine = isHollow ? undefined : observer.machines.get(view.node ?? '');
  const isNodeOff = observer.machines.get(view.node ?? '')?.isOn === false;
  const isUntouched =
    history.removedAt !== undefined &&
    machine?.isOn === true &&
    (sandboxes.at(-1)?.record.state ?? 'ready') === 'ready' &&
    context.changes.ofType('power').every(({ record }) => record.machine !== view.node);
  const survivors = (pod.status?.containerStatuses ?? []).flatMap(({ name, state }) =>
    isUntouched && state?.running ? name : [],
  );
  // The observer forgets a deleted Pod's containers, until they change.
  const asOnNode = (each: ContainerView): ContainerView =>
    survivors.includes(each.name) && each.look === 'pending'
      ? { ...each, look: 'ready', status: 'Running' }
      : each;
  // It may have been deleted and created again.
  const before = context.changes
    .ofType('write')
    .find(({ previous }) => previous?.kind === 'Pod' && keyOf(previous) === keyOf(pod))
    ?.previous as Pod | undefined;
  const containers = view.containers.map((each) => ({
    ...containerFacts(asOnNode(each), pod, history),
    earlier: earlierContainer(each, before),
  }));
  const killed =
    isGone || isNodeOff
      ? undefined
      : sandboxes.findLast(({ record }) => record.state === 'notReady' && record.ip !== '');
  return {
    pod,
    view,
    containers,
    address: view.pausePid || isGone || isHollow ? (view.ip ?? '') : '',
    killedPause: killed && { at: killed.at, address: killed.record.ip },
    newPauseAt:
      killed && sandboxes.find(({ at, record }) => at > killed.at && record.state === 'ready')?.at,
    keptAddressAt: sandboxes.every(({ record }) => /^(creating|ready)$/.test(record.state))
      ? containers.find(({ restart }) => restart)?.restart?.at
      : undefined,
    deletedAt,
    stoppedAt: sandboxes.find(
      ({ at, record }) => at >= (deletedAt ?? Infinity) && record.state === 'stopped',
    )?.at,
    isGone,
    isStopped: isGone && survivors.length === 0,
    isNodeOff,
    isKubeletDown:
      machine !== undefined && (isNodeOff || machine.components.get('kubelet')?.isRunning !== true),
  };
}

function containerFacts(
  view: ContainerView,
  { spec, status }: Pod,
  history: PodHistory,
): Omit<ContainerFacts, 'earlier'> {
  const list = view.isInit ? 'initContainers' : 'containers';
  const index = spec[list]?.findIndex(({ name }) => name === view.name) ?? 0;
  const container = spec[list]?.[index] as Container;
  const statuses = view.isInit ? status?.initContainerStatuses : status?.containerStatuses;
  const { state, lastState } = statuses?.find(({ name }) => name === view.name) ?? {};
  const past = containerHistory(history.deletedAt ? emptyHistory() : history, view.name);
  const end = past.exit?.record ?? state?.terminated ?? lastState?.terminated;
  return {
    ...view,
    ...past,
    // The Pod's status follows the runtime by up to a second.
    restarts: past.restart?.record.attempt ?? view.restarts,
    role: view.isInit ? (isSidecar(container) ? 'sidecar' : 'initContainer') : 'container',
    path: `spec.${list}.${index}`,
    variables: (container.env ?? []).map(({ name }) => name),
    exitCode: /^(Running|Stopping)$/.test(view.status) ? undefined : end?.exitCode,
    wasOomKilled: end?.reason === 'OOMKilled',
  };
}

function earlierContainer(
  view: ContainerView,
  before: Pod | undefined,
): EarlierContainer | undefined {
  const { image, env = [] } = before?.spec.containers.find(({ name }) => name === view.name) ?? {};
  if (image === undefined || image === view.image || !view.isReady) return undefined;
  const status = before?.status?.containerStatuses?.find(({ name }) => name === view.name);
  return { image, variables: env.map(({ name }) => name), problem: status?.state?.waiting?.reason };
}

export function momentsOf(facts: PodFacts): Moment[] {
  const { containers, address, view } = facts;
  return [
    ...momentAt('pause-killed', facts.killedPause?.at, say('pauseWasKilled')),
    ...momentAt('new-address', facts.newPauseAt, say('pauseWasReplaced', address)),
    ...containers.flatMap(({ name, image, exit, restart, startedAt, earlier }) => [
      ...momentAt(
        'new-image',
        earlier && (exit?.at ?? startedAt),
        say('imageChanged', name, image),
      ),
      ...momentAt('exited', exit?.at, say('containerExited', name)),
      ...momentAt('restarted', restart?.at, say('containerWasRestarted', name)),
    ]),
    ...momentAt('address-kept', facts.keptAddressAt, say('addressWasKept', address)),
    ...momentAt('deleted', facts.deletedAt, say('podWasDeleted', view.name)),
    ...momentAt('stopped', facts.stoppedAt, say('containersWereStopped')),
  ];
}
