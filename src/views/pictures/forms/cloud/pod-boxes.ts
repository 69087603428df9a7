/** Draws the Pods on a node, and those that wait for one. */
import { podCondition } from '../../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import { parseTime } from '../../../../kernel/calendar.ts';
import { box, briefText, column, foldable, row, text } from '../../../../lib/picture/items.ts';
import { moreText, sampleOf } from '../../../../lib/picture/list.ts';
import type { Group, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/cloud.ts';
import { say as placement } from '../../../../lib/picture/words/placement.ts';
import { podCard } from '../../cards.ts';
import { podState, shorten, shortName } from '../../object-items.ts';
import type { PlacedPod } from '../placement/pod-facts.ts';
import { evictionsOf } from './moments.ts';
import type { PoolNode } from './node-facts.ts';
import { secondsBetween, type Sheet } from './sheet.ts';
import { podsWaitingFor } from './volume-facts.ts';

/** Pods that are drawn as one box. */
type PodGroup = readonly [PlacedPod, ...PlacedPod[]];

function groupBy(pods: readonly PlacedPod[], keyOf: (placed: PlacedPod) => unknown[]): PodGroup[] {
  const groups = new Map<string, PodGroup>();
  for (const placed of pods) {
    const key = JSON.stringify([placed.owner?.uid ?? placed.pod.metadata.uid, ...keyOf(placed)]);
    const known = groups.get(key);
    groups.set(key, known ? [...known, placed] : [placed]);
  }
  return [...groups.values()];
}

function nameText(pods: PodGroup, isCounted = false): Text {
  const [{ pod, owner }] = pods;
  return pods.length === 1 && !(isCounted && owner?.kind === 'Deployment')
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

/** With `times`: how long a Pod has been waiting for a node, or on its node; or why its deletion does not end. */
function waitText({ pod, isGone }: PlacedPod, { context }: Sheet): Text | false {
  const { fields, world } = context;
  const isUnconfirmed =
    pod.metadata.deletionTimestamp !== undefined &&
    context.observer.machines.get(pod.spec.nodeName ?? '')?.isOn === false;
  if (fields.has('times') && isUnconfirmed && !isGone && !context.hidesCauses)
    return text('caption', say('unconfirmed'), { tone: 'accent', priority: 'medium' });
  if (!fields.has('times') || isGone || pod.status?.phase !== 'Pending') return false;
  const scheduled = pod.spec.nodeName && podCondition(pod, 'PodScheduled')?.lastTransitionTime;
  const since = (parseTime(scheduled || pod.metadata.creationTimestamp) ?? 0) - world.epoch;
  return text('caption', say('forTime', secondsBetween(since, world.now)));
}

function startText(pods: PodGroup, { moments, context }: Sheet): Text | false {
  const started = pods.find((each) => moments.badge('started', each));
  if (started?.startedAt === undefined) return false;
  const seconds = secondsBetween(started.createdAt ?? context.changes.start, started.startedAt);
  const phrase = context.fields.has('times') ? say('startedAfter', seconds) : say('started');
  const part = { tone: 'accent', badge: 'started', addedIn: 'started', priority: 'high' } as const;
  return briefText('caption', phrase, say('started'), part);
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

export function podBox(
  pods: PodGroup,
  node: PoolNode | undefined,
  sheet: Sheet,
  isCounted = false,
): Group {
  const { moments, context, refusals } = sheet;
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
  return podCard(first.pod, context, lines, {
    title: nameText(pods, isCounted),
    state: false,
    wraps: lines.length === 1 ? 'whole' : undefined,
    names: pods.map(({ pod }) => pod.metadata.name),
    tone: state?.tone ?? 'ready',
    addedIn: arrival.addedIn,
    removedIn: first.isGone ? (left ?? moments.at(first.deletedAt ?? first.removedAt)) : undefined,
    badge: left ?? arrival.badge,
    padding: 'slim',
  });
}

/** Draws a node's Pods, including those that were evicted, or are gone and have a number. As room gets short, those that are alike share a box. */
export function podsOnNode(node: PoolNode, sheet: Sheet): Group | false {
  const { moments } = sheet;
  function gridOf(detail: 'each' | 'counted' | 'least'): Group | false {
    const keepsEvicted = node.phase !== 'Gone' && detail !== 'least';
    const pods = sheet.pods.filter(
      (each) =>
        each.machine === node.name &&
        (!each.isGone || moments.isOwner(each) || (keepsEvicted && each.evictedBy)),
    );
    const groups = groupBy(pods, (each) => [
      detail === 'each' && !each.isGone && each.pod.metadata.uid,
      stateOf(each, node, sheet)?.text,
      // A replay shows the new ones later.
      detail !== 'least' && each.scheduledAt !== undefined,
    ]);
    const shown = sampleOf(groups, { each: groups.length, counted: 4, least: 3 }[detail], (group) =>
      group.some((each) => moments.isOwner(each)) ? 0 : group[0].isReady ? 2 : 1,
    );
    const hidden = groups.filter((group) => !shown.includes(group)).flat();
    const boxes = shown.map((group) => podBox(group, node, sheet, detail !== 'each'));
    // A number on a Pod's corner must not cover the line above it.
    const padding = [0, boxes.some(({ badge }) => badge) ? 6 : 0] as const;
    const more = moreText(hidden.filter(({ isGone }) => !isGone).length);
    return (
      boxes.length > 0 &&
      column([...boxes, more], { padding, gap: [10, 5], wraps: 'rows', keepsSize: true })
    );
  }
  const [each, counted] = [gridOf('each'), gridOf('counted')];
  return each && counted && foldable('low', each, foldable('medium', counted, gridOf('least')));
}

/** Returns the zone of a Pod's disk, and the resource that the scheduler last found too little of. */
function obstaclesOf(placed: PlacedPod, { context, disks }: Sheet): Text[] {
  if (context.hidesCauses) return [];
  const versions = context.changes.writesOf(placed.pod).map(({ record }) => record.object as Pod);
  const { message = '' } =
    [...versions, placed.pod]
      .map((pod) => podCondition(pod, 'PodScheduled'))
      .findLast((condition) => condition?.reason === 'Unschedulable') ?? {};
  const disk =
    (placed.machine === '' || /volume.*node affinity/i.test(message)) &&
    disks.find(({ users }) => users.includes(placed));
  const [shortage] = /Insufficient \w+/.exec(message) ?? [];
  return [
    ...(disk ? [text('caption', say('diskIsIn', disk.zone), { tone: 'warning' })] : []),
    ...(shortage ? [text('caption', shortage, { tone: 'warning', priority: 'high' })] : []),
  ];
}

/** Returns why a Pod has no node, as far as the picture has the facts. */
function reasonsOf(placed: PlacedPod, sheet: Sheet): Text[] {
  const { context, pool } = sheet;
  if (context.hidesCauses) return [];
  const report = context.fields.has('verdicts')
    ? pool?.status?.autoscaler?.pods.find(({ uid }) => uid === placed.pod.metadata.uid)
    : undefined;
  const tone = report?.verdict === 'NodeComing' ? 'accent' : 'warning';
  return [
    ...obstaclesOf(placed, sheet),
    ...(report ? [text('caption', say('podVerdict', report.verdict), { tone })] : []),
  ];
}

/** Draws the Pods without a node, and an outline of those that had to wait for one. */
export function waitingBox(sheet: Sheet): Group | undefined {
  const { moments, context, pendingAt } = sheet;
  const waiting = sheet.pods.filter(({ machine, isGone }) => machine === '' && !isGone);
  const groups = groupBy(waiting, (each) => reasonsOf(each, sheet).map((line) => line.text));
  const shown = groups.slice(0, 2);
  const boxes = shown.map((pods) => {
    const [first] = pods;
    const lines = [
      row([text('caption', 'Pending', { tone: 'waiting' }), waitText(first, sheet)]),
      ...reasonsOf(first, sheet),
    ];
    return podCard(first.pod, context, lines, {
      title: nameText(pods),
      state: false,
      wraps: 'rows',
      names: ['Pending', ...pods.map(({ pod }) => pod.metadata.name)],
      tone: 'waiting',
      padding: 'slim',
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
    earlier && waitedBox(earlier, sheet),
  ].filter(Boolean);
  if (items.length === 0) return undefined;
  return column(
    [waiting.length > 0 && text('caption', say('waiting'), { priority: 'high' }), ...items],
    {
      wraps: 'whole',
      id: 'waiting',
      gap: [12, 8],
      keepsSize: true,
      addedIn: waiting.length === 0 ? 'pending' : undefined,
    },
  );
}

function waitedBox(pods: PodGroup, sheet: Sheet): Group {
  const { moments, pendingAt, context } = sheet;
  const example = pods.find((each) => moments.badge('pending', each)) ?? pods[0];
  const { scheduledAt = 0 } = example;
  const phrase = context.fields.has('times')
    ? say('waitedFor', secondsBetween(pendingAt.get(example) ?? 0, scheduledAt))
    : say('waited');
  const later = moments.badge('scheduled', example) ?? moments.at(scheduledAt);
  const wait = text('caption', phrase, { addedIn: later });
  return box('outline', [nameText(pods), ...obstaclesOf(example, sheet), wait], {
    id: 'waited',
    names: ['Pending'],
    tone: 'waiting',
    badge: 'pending',
    addedIn: 'pending',
    padding: 'slim',
    wraps: 'whole',
  });
}
