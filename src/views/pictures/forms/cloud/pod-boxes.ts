/** Draws the Pods on a node, and those that wait for one. */
import { podCondition } from '../../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { parseTime } from '../../../../kernel/calendar.ts';
import { box, grid, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { partOf, podState, shorten, shortName } from '../../object-items.ts';
import { sampleOf } from '../../../../lib/picture/list.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { PlacedPod } from '../placement/pod-facts.ts';
import { evictionsOf } from './moments.ts';
import type { PoolNode } from './node-facts.ts';
import { isBrief, secondsBetween, type Sheet } from './sheet.ts';
import { podsWaitingFor } from './volume-facts.ts';

/** Pods that are drawn as one box. */
type PodGroup = readonly [PlacedPod, ...PlacedPod[]];

/** The most boxes of Pods in a node, or outside. */
const maxBoxes = 4;

function groupBy(pods: readonly PlacedPod[], keyOf: (placed: PlacedPod) => unknown[]): PodGroup[] {
  const groups = new Map<string, PodGroup>();
  for (const placed of pods) {
    const key = JSON.stringify([placed.owner?.uid ?? placed.pod.metadata.uid, ...keyOf(placed)]);
    const known = groups.get(key);
    groups.set(key, known ? [...known, placed] : [placed]);
  }
  return [...groups.values()];
}

function nameText(pods: PodGroup, { density }: Sheet): Text {
  const [{ pod, owner }] = pods;
  return pods.length === 1 && !(density.isCounted && owner?.kind === 'Deployment')
    ? text('name', shortName(pod, 14))
    : text('name', `${shorten(owner?.name ?? '', 12)} ×${pods.length}`);
}

/** Returns undefined for a Pod that is ready. On a failed node, it says what really is the case. */
function stateOf(placed: PlacedPod, node: PoolNode | undefined, sheet: Sheet): Text | undefined {
  const { pod, isGone, evictedBy, deletedAt } = placed;
  const addedIn = sheet.moments.at(deletedAt);
  if (isGone)
    return text('caption', evictedBy ? placement('evicted') : common('deleted'), {
      tone: 'quiet',
      addedIn,
    });
  if (pod.metadata.deletionTimestamp)
    return text('caption', 'Terminating', { tone: 'warning', addedIn });
  const { fault, failedAt } = node?.state ?? {};
  if (fault)
    return text('caption', placement(fault === 'poweredOff' ? 'notRunning' : 'unreachable'), {
      tone: fault === 'poweredOff' ? 'failed' : 'warning',
      addedIn: sheet.moments.at(failedAt),
    });
  if (sheet.disks.some((disk) => podsWaitingFor(disk).includes(placed)))
    return text('caption', say('waitsForDisk'), { tone: 'warning' });
  const { tone, word } = podState(pod, sheet.context);
  if (tone === 'ready') return undefined;
  return word.text === 'ContainerCreating' ? { ...word, text: placement('starting') } : word;
}

/** With `times`: how long a Pod has been waiting for a node, or on its node. */
function waitText({ pod, isGone }: PlacedPod, { context }: Sheet): Text | false {
  const { fields, world } = context;
  if (!fields.has('times') || isGone || pod.status?.phase !== 'Pending') return false;
  const scheduled = pod.spec.nodeName && podCondition(pod, 'PodScheduled')?.lastTransitionTime;
  const since = (parseTime(scheduled || pod.metadata.creationTimestamp) ?? 0) - world.epoch;
  return text('caption', say('forTime', secondsBetween(since, world.now)));
}

function startText(pods: PodGroup, { moments, context, density }: Sheet): Text | false {
  const hasRoom = density.detail !== 'narrow';
  const started = pods.find((each) => moments.badge('started', each));
  if (started?.startedAt === undefined) return false;
  const phrase =
    context.fields.has('times') && hasRoom
      ? say(
          'startedAfter',
          secondsBetween(started.createdAt ?? context.changes.start, started.startedAt),
        )
      : say('started');
  return text('caption', phrase, { tone: 'accent', badge: 'started', addedIn: 'started' });
}

/** Says how soon the second eviction came, and whether the first Pod's successor was ready by then. */
function paceText(pods: PodGroup, sheet: Sheet): Text | false {
  const { moments, context } = sheet;
  const isNext = moments.badge('evicted-next', ...pods) !== undefined;
  if (!isNext && moments.badge('successor', ...pods) === undefined) return false;
  const { first, successor, next } = evictionsOf(sheet);
  const [from, to] = [first?.deletedAt, next?.deletedAt];
  if (from === undefined || to === undefined || successor === undefined) return false;
  const addedIn = moments.at(to);
  if (isNext) return text('caption', say('later', secondsBetween(from, to)), { addedIn });
  const ready = context.changes
    .writesOf(successor.pod)
    .find(({ record }) => podCondition(record.object as Pod, 'Ready')?.status === 'True');
  return ready !== undefined && ready.at <= to
    ? text('caption', say('readyInTime'), { tone: 'ready', addedIn })
    : text('caption', say('readyTooLate'), { tone: 'failed', addedIn });
}

export function podBox(pods: PodGroup, node: PoolNode | undefined, sheet: Sheet): Group {
  const { moments, context, density, refusals } = sheet;
  const [first] = pods;
  const state = stateOf(first, node, sheet);
  const refused = pods.find(({ pod }) => refusals.has(pod.metadata.name));
  const pace = paceText(pods, sheet);
  const isSuccessor = moments.badge('successor', ...pods) !== undefined;
  const lines = [
    isSuccessor && pace,
    state,
    node !== undefined && waitText(first, sheet),
    startText(pods, sheet),
    !isSuccessor && pace,
    refused !== undefined &&
      text('caption', placement(refused.deletedAt ? 'evictionWaited' : 'evictionRefused'), {
        tone: 'failed',
        ...moments.signs('refused', refusals.get(refused.pod.metadata.name), ...pods),
      }),
  ].filter((line) => line !== undefined && line !== false);
  const left = ['evicted', 'evicted-next', 'deleted'].find((id) => moments.badge(id, ...pods));
  const arrivalId = isSuccessor ? 'successor' : 'scheduled';
  const arrival = moments.signs(arrivalId, first.scheduledAt, ...pods);
  const isStacked = density.detail === 'narrow' || density.isAcross || lines.length > 1;
  return box('pod', [grid(isStacked ? 1 : 2, [nameText(pods, sheet), ...lines], { gap: [7, 0] })], {
    ...partOf(first.pod, context),
    names: pods.map(({ pod }) => pod.metadata.name),
    tone: state?.tone ?? 'ready',
    addedIn: arrival.addedIn,
    removedIn: first.isGone ? (left ?? moments.at(first.deletedAt ?? first.removedAt)) : undefined,
    badge: left ?? arrival.badge,
    padding: [isBrief(sheet) ? 10 : 13, 3],
  });
}

/** Draws a node's Pods, including those that were evicted, or are gone and have a number. */
export function podsOnNode(node: PoolNode, sheet: Sheet): Items {
  const { moments, density } = sheet;
  const hasRoom = node.phase !== 'Gone' && !isBrief(sheet);
  const pods = sheet.pods.filter(
    (each) =>
      each.machine === node.name &&
      (!each.isGone || moments.isOwner(each) || (hasRoom && each.evictedBy)),
  );
  const groups = groupBy(pods, (each) => [
    !density.isCounted && !each.isGone && each.pod.metadata.uid,
    stateOf(each, node, sheet)?.text,
    // A replay shows the new ones later.
    !isBrief(sheet) && each.scheduledAt !== undefined,
  ]);
  const isOwner = (group: PodGroup): boolean => group.some((each) => moments.isOwner(each));
  const places = density.isCounted ? (isBrief(sheet) ? 3 : maxBoxes) : groups.length;
  const shown = sampleOf(groups, places, (group) =>
    isOwner(group) ? 0 : group[0].isReady ? 2 : 1,
  );
  const hidden = groups.filter((group) => !shown.includes(group)).flat();
  return [
    ...shown.map((group) => podBox(group, node, sheet)),
    moreText(hidden.filter(({ isGone }) => !isGone).length),
  ];
}

/** Returns why a Pod has no node, as far as the picture has the facts. */
function reasonsOf(placed: PlacedPod, { context, pool, disks }: Sheet): Text[] {
  if (context.hidesCauses) return [];
  const disk = disks.find(({ users }) => users.includes(placed));
  const report = context.fields.has('verdicts')
    ? pool?.status?.autoscaler?.pods.find(({ uid }) => uid === placed.pod.metadata.uid)
    : undefined;
  const tone = report?.verdict === 'NodeComing' ? 'accent' : 'warning';
  return [
    ...(disk ? [text('caption', say('diskIsIn', disk.zone), { tone: 'warning' })] : []),
    ...(report ? [text('caption', say('podVerdict', report.verdict), { tone })] : []),
  ];
}

/** Draws the Pods without a node, and an outline of those that had to wait for one. */
export function waitingBox(sheet: Sheet, isFlat: boolean): Group | undefined {
  const { moments, context, pendingAt } = sheet;
  const waiting = sheet.pods.filter(({ machine, isGone }) => machine === '' && !isGone);
  const groups = groupBy(waiting, (each) => reasonsOf(each, sheet).map((line) => line.text));
  const columns = isFlat ? 4 : 1;
  const shown = groups.slice(0, isBrief(sheet) ? 1 : 2);
  const boxes = shown.map((pods) => {
    const [first] = pods;
    const lines = [
      nameText(pods, sheet),
      row([text('caption', 'Pending', { tone: 'waiting' }), waitText(first, sheet)]),
      ...reasonsOf(first, sheet),
    ];
    return box('pod', [grid(columns, lines, { gap: [7, 0] })], {
      ...partOf(first.pod, context),
      names: ['Pending', ...pods.map(({ pod }) => pod.metadata.name)],
      tone: 'waiting',
      padding: [13, 4],
      ...moments.signs('pending', first.createdAt, ...pods),
    });
  });
  const placed = groupBy(
    [...pendingAt.keys()].filter(({ machine }) => machine !== ''),
    () => [],
  );
  const earlier = placed.find((pods) => moments.badge('pending', ...pods));
  const items = [
    ...boxes,
    moreText(waiting.length - shown.flat().length),
    earlier && waitedBox(earlier, columns, sheet),
  ].filter(Boolean);
  if (items.length === 0) return undefined;
  return grid(isFlat ? 5 : 1, [waiting.length > 0 && text('caption', say('waiting')), ...items], {
    id: 'waiting',
    gap: [12, 6],
    keepsSize: true,
    addedIn: waiting.length === 0 ? 'pending' : undefined,
  });
}

function waitedBox(pods: PodGroup, columns: number, sheet: Sheet): Group {
  const { moments, pendingAt, context } = sheet;
  const example = pods.find((each) => moments.badge('pending', each)) ?? pods[0];
  const { scheduledAt = 0 } = example;
  const phrase = context.fields.has('times')
    ? say('waitedFor', secondsBetween(pendingAt.get(example) ?? 0, scheduledAt))
    : say('waited');
  const later = moments.badge('scheduled', example) ?? moments.at(scheduledAt);
  return box(
    'outline',
    [
      grid(columns, [nameText(pods, sheet), text('caption', phrase, { addedIn: later })], {
        gap: [7, 0],
      }),
    ],
    {
      id: 'waited',
      names: ['Pending'],
      tone: 'waiting',
      badge: 'pending',
      addedIn: 'pending',
      padding: [13, 4],
    },
  );
}
