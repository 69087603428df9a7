/** Reads what is inside a Pod, and what happened to it. */
import { isSidecar } from '../../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../../api/object.ts';
import type { Container, ContainerStatus, Pod } from '../../../../api/types.gen.ts';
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
  runtimeUidOf,
  runtimeViewOf,
  subjectPods,
} from '../../pod-history.ts';
import { momentAt } from '../../shown-moments.ts';
import type { PodContents, RunReading } from './contents-reader.ts';

interface EarlierContainer {
  readonly image: string;
  readonly variables: readonly string[];
  readonly problem: string | undefined;
}

export interface ContainerFacts extends ContainerView, ContainerHistory {
  /** The id of its box. */
  readonly id: string;
  readonly role: 'container' | 'initContainer' | 'sidecar' | 'ephemeralContainer';
  readonly spec: Container & { readonly targetContainerName?: string };
  /** Its last run and the one before it, as the node has them. Only read if a field needs them. */
  readonly run: RunReading | undefined;
  readonly previousRun: RunReading | undefined;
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
  /** Starts the ids of its parts, in a picture of several Pods. */
  readonly prefix: string;
  /** The Pod as it was before the changes, or the one that it took the place of. */
  readonly replaced: Pod | undefined;
  readonly contents: PodContents | undefined;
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

const maxPods = 3;
const settingFields = ['command', 'resources', 'security', 'variables'];
const runtimeFields = [
  'command',
  'memory',
  'processes',
  'distribution',
  'kernel',
  'volumes',
  'container-logs',
  'termination',
];

export const containerIn = ({ spec }: Pod, name: string): Container | undefined =>
  [...(spec.initContainers ?? []), ...spec.containers].find((each) => each.name === name);

export const statusIn = ({ status }: Pod, name: string): ContainerStatus | undefined =>
  [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ].find((each) => each.name === name);

/**
 * Reads the subject's most recently changed Pod, or several with the field `pods`. An owner's
 * deleted Pods come last, except with `termination`.
 */
export async function readPods(context: FormContext): Promise<PodFacts[]> {
  const { fields, world, observer } = context;
  const histories = podHistories(context.changes);
  const deletedAt = (pod: Pod): Ms => histories.get(pod.metadata.uid)?.deletedAt ?? -1;
  const drawsSettings = settingFields.some((field) => fields.has(field));
  const rankOf = (pod: Pod): number => {
    const { ownerReferences, deletionTimestamp, uid } = pod.metadata;
    if (ownerReferences && isDeleted(pod, context)) return -2;
    // A Pod that a rollout stops changes last, but has the old settings.
    if (ownerReferences && deletionTimestamp && drawsSettings) return -1;
    return histories.get(uid)?.changedAt ?? 0;
  };
  const all = subjectPods(context);
  const ranked = all.toSorted((a, b) =>
    fields.has('termination') ? deletedAt(b) - deletedAt(a) : rankOf(b) - rankOf(a),
  );
  const live = all.filter(
    (pod) =>
      !pod.metadata.deletionTimestamp &&
      !isDeleted(pod, context) &&
      context.machines.every((name) => name === observer.machineOf(pod)),
  );
  const pods = fields.has('pods') && live.length > 0 ? live.slice(0, maxPods) : ranked.slice(0, 1);
  const paths = (context.files ?? []).map(({ path }) => path);
  const facts: PodFacts[] = [];
  for (const pod of pods) {
    const images = pod.spec.containers.map(({ image = '' }) => image);
    const query = { type: 'pod-contents', uid: runtimeUidOf(pod), images, paths } as const;
    const details =
      paths.length > 0 || runtimeFields.some((field) => fields.has(field))
        ? await world.queryMachine(observer.machineOf(pod), query)
        : undefined;
    const prefix = pods.length > 1 ? `${pod.metadata.uid}/` : '';
    const history = historyOfPod(pod, histories);
    facts.push(factsOf(pod, history, context, { prefix, contents: details?.contents }));
  }
  return facts;
}

function factsOf(
  pod: Pod,
  history: PodHistory,
  context: FormContext,
  { prefix, contents }: Pick<PodFacts, 'prefix' | 'contents'>,
): PodFacts {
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
  const containers = [...view.containers, ...ephemeralViews(pod)].map((each) => {
    const runs = contents?.runs.filter(({ name }) => name === each.name) ?? [];
    return {
      ...containerFacts(asOnNode(each), pod, history),
      id: `${prefix}container/${each.name}`,
      run: runs.at(-1),
      previousRun: runs.at(-2),
      earlier: earlierContainer(each, before),
    };
  });
  const killed =
    isGone || isNodeOff
      ? undefined
      : sandboxes.findLast(({ record }) => record.state === 'notReady' && record.ip !== '');
  return {
    pod,
    view,
    prefix,
    replaced:
      before && !context.changes.hasCreated(before.metadata.uid)
        ? before
        : predecessorOf(pod, context),
    contents,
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

/** Returns an older Pod of the subject's workload, if this one is new. */
function predecessorOf(pod: Pod, context: FormContext): Pod | undefined {
  const { changes } = context;
  if (!pod.metadata.ownerReferences || !changes.hasCreated(pod.metadata.uid)) return undefined;
  return subjectPods(context)
    .map((each) => changes.before(each))
    .find((each) => each?.metadata.ownerReferences !== undefined);
}

/** They cannot be removed, so only the last two are drawn. */
const ephemeralViews = (pod: Pod): ContainerView[] =>
  (pod.spec.ephemeralContainers ?? []).slice(-2).map(({ name, image = '' }) => {
    const { running, terminated, waiting } = statusIn(pod, name)?.state ?? {};
    const ended = terminated?.exitCode === 0 ? 'succeeded' : 'failed';
    return {
      name,
      image,
      isInit: false,
      look: running ? 'ready' : terminated ? ended : 'creating',
      status: running ? 'Running' : ((terminated ?? waiting)?.reason ?? 'Waiting'),
      isReady: false,
      restarts: 0,
    };
  });

function containerFacts(
  view: ContainerView,
  pod: Pod,
  history: PodHistory,
): Omit<ContainerFacts, 'earlier' | 'id' | 'run' | 'previousRun'> {
  const { spec } = pod;
  const isEphemeral = containerIn(pod, view.name) === undefined;
  const list = isEphemeral ? 'ephemeralContainers' : view.isInit ? 'initContainers' : 'containers';
  const index = spec[list]?.findIndex(({ name }) => name === view.name) ?? 0;
  const container = spec[list]?.[index] as Container;
  const { state, lastState } = statusIn(pod, view.name) ?? {};
  const initRole = isSidecar(container) ? 'sidecar' : 'initContainer';
  const past = containerHistory(history.deletedAt ? emptyHistory() : history, view.name);
  const end = past.exit?.record ?? state?.terminated ?? lastState?.terminated;
  return {
    ...view,
    ...past,
    // The Pod's status follows the runtime by up to a second.
    restarts: past.restart?.record.attempt ?? view.restarts,
    role: isEphemeral ? 'ephemeralContainer' : view.isInit ? initRole : 'container',
    spec: container,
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

/** Returns the moment that a container's own box stands for, if it is not replaced by a restart. */
export function momentOfContainer(
  { role, exit, exitCode, startedAt, restart }: ContainerFacts,
  { containers }: PodFacts,
): { readonly id: keyof typeof sentences; readonly at: Ms | undefined } {
  if (role === 'ephemeralContainer') return { id: 'debugged', at: startedAt };
  if (role === 'initContainer' && exitCode === 0) return { id: 'init-finished', at: exit?.at };
  if (role === 'sidecar' && !restart) return { id: 'sidecar-stopped', at: exit?.at };
  const hasWaited = role === 'container' && containers.some(({ isInit }) => isInit);
  return hasWaited && !exit ? { id: 'started', at: startedAt } : { id: 'exited', at: exit?.at };
}

const sentences = {
  debugged: 'containerWasAdded',
  'init-finished': 'initFinished',
  'sidecar-stopped': 'sidecarWasStopped',
  started: 'containerStarted',
  exited: 'containerExited',
} as const;

export function momentsOf(facts: PodFacts, { changes }: FormContext): Moment[] {
  const { containers, address, view } = facts;
  return [
    ...momentAt('pause-killed', facts.killedPause?.at, say('pauseWasKilled')),
    ...momentAt('new-address', facts.newPauseAt, say('pauseWasReplaced', address)),
    ...momentAt('changed', changes.writesOf(facts.pod)[0]?.at, say('settingsChanged')),
    ...containers.flatMap((container) => {
      const { id, at } = momentOfContainer(container, facts);
      return momentAt(id, at, say(sentences[id], container.name));
    }),
    ...containers.flatMap(({ name, image, exit, restart, startedAt, earlier }) => [
      ...momentAt(
        'new-image',
        earlier && (exit?.at ?? startedAt),
        say('imageChanged', name, image),
      ),
      ...momentAt('restarted', restart?.at, say('containerWasRestarted', name)),
    ]),
    ...momentAt('address-kept', facts.keptAddressAt, say('addressWasKept', address)),
    ...momentAt('deleted', facts.deletedAt, say('podWasDeleted', view.name)),
    ...momentAt('stopped', facts.stoppedAt, say('containersWereStopped')),
  ];
}
