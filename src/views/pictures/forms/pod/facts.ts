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
  podHistories,
  type PodHistory,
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
  readonly isNodeOff: boolean;
}

/** Reads the subject's most recently changed Pod. An owner's deleted Pods come last. */
export function readPod(context: FormContext): PodFacts | undefined {
  const histories = podHistories(context.changes);
  const rankOf = (pod: Pod): number =>
    pod.metadata.ownerReferences && isDeleted(pod, context)
      ? -1
      : (histories.get(pod.metadata.uid)?.changedAt ?? 0);
  const [pod] = subjectPods(context).toSorted((a, b) => rankOf(b) - rankOf(a));
  return pod && factsOf(pod, histories.get(pod.metadata.uid) ?? emptyHistory(), context);
}

function factsOf(pod: Pod, history: PodHistory, context: FormContext): PodFacts {
  const { observer } = context;
  const { sandboxes, deletedAt } = history;
  const view = observer.podViewOf(pod);
  const isGone = isDeleted(pod, context);
  // It may have been deleted and created again.
  const before = context.changes
    .ofType('write')
    .find(({ previous }) => previous?.kind === 'Pod' && keyOf(previous) === keyOf(pod))
    ?.previous as Pod | undefined;
  const containers = view.containers.map((each) => ({
    ...containerFacts(each, pod, history),
    earlier: earlierContainer(each, before),
  }));
  const killed = isGone
    ? undefined
    : sandboxes.findLast(({ record }) => record.state === 'notReady' && record.ip !== '');
  const isHollow = observer.hollow?.has(view.node ?? '') === true;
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
    isNodeOff: observer.machines.get(view.node ?? '')?.isOn === false,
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
  const exitCode =
    past.exit?.record.exitCode ?? (state?.terminated ?? lastState?.terminated)?.exitCode;
  return {
    ...view,
    ...past,
    // The Pod's status follows the runtime by up to a second.
    restarts: past.restart?.record.attempt ?? view.restarts,
    role: view.isInit ? (isSidecar(container) ? 'sidecar' : 'initContainer') : 'container',
    path: `spec.${list}.${index}`,
    variables: (container.env ?? []).map(({ name }) => name),
    exitCode: view.status === 'Running' ? undefined : exitCode,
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
