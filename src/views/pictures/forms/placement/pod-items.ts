/** Draws a Pod on its node. */
import { box, column, grid, type Items, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { outlineCard } from '../../cards.ts';
import { heading, partOf, podState, shorten, shortImage, shortName } from '../../object-items.ts';
import { runtimeUidOf, runtimeViewOf } from '../../pod-history.ts';
import type { Facts } from './facts.ts';
import { type Density, moreText, paddingOf, podsOn, shownPods } from './folding.ts';
import type { NodeFacts } from './node-facts.ts';
import type { PlacedPod } from './pod-facts.ts';
import { podToleration } from './toleration.ts';

export const containerId = ({ pod }: PlacedPod): string => `container/${pod.metadata.uid}`;

export function podItem(
  placed: PlacedPod,
  node: NodeFacts | undefined,
  facts: Facts,
  density: Density,
): Group {
  const { pod, isGone, deletedAt, scheduledAt, isReplacement } = placed;
  const { context } = facts;
  const { fields } = context;
  const isLeast = density.detail === 'least';
  const hasContainer = fields.has('containers') && node !== undefined && !isGone;
  const state = stateOf(placed, node, facts, isLeast);
  const addedIn =
    isReplacement && !fields.has('scheduler') ? 'replaced' : scheduledAt ? 'scheduled' : undefined;
  const isFlat = isLeast && !hasContainer;
  const name = isFlat ? text('name', shortName(pod, 15)) : heading(pod);
  const isLong = typeof state.text === 'string' && state.text.length > 11;
  const isUsual = state.text === 'Running' && (isLeast || hasContainer);
  return box(
    'pod',
    [
      grid(isFlat && !isLong ? 2 : 1, [name, !isUsual && state], { gap: [7, 1] }),
      hasContainer ? containerCard(placed, facts, density) : undefined,
      ...(hasContainer || isGone || node?.fault === 'poweredOff'
        ? []
        : restartItems(placed, facts, density)),
      node && !isLeast && podToleration(placed, node, facts),
      facts.refusals.has(pod.metadata.name) &&
        text('caption', say(deletedAt ? 'evictionWaited' : 'evictionRefused'), {
          tone: 'failed',
          badge: 'refused',
          addedIn: 'refused',
        }),
      fields.has('owners') && !isGone && ownerText(placed, density),
    ],
    {
      ...partOf(pod, context),
      tone: state.tone === 'accent' ? 'ready' : state.tone,
      addedIn,
      removedIn: isGone ? (deletedAt ? 'deleted' : 'removed') : undefined,
      badge: deletedAt
        ? 'deleted'
        : isGone
          ? 'removed'
          : fields.has('scheduler')
            ? undefined
            : addedIn,
      gap: hasContainer ? 4 : 1,
      padding: hasContainer ? (isLeast ? [10, 6] : [14, 9]) : isLeast ? [14, 3] : [14, 6],
    },
  );
}

/** Says what really is the case, which on a failed node is not what the Pod's status says. */
function stateOf(
  placed: PlacedPod,
  node: NodeFacts | undefined,
  { context, nodes, pods }: Facts,
  isShort: boolean,
): Text {
  const { pod, isGone, deletedAt, evictedBy, createdAt, exit } = placed;
  const { fields } = context;
  if (isGone)
    return deletedAt
      ? text('caption', evictedBy ? say('evicted') : common('deleted'), {
          tone: 'quiet',
          addedIn: 'deleted',
        })
      : text('caption', say('removed'), { tone: 'quiet', addedIn: 'removed' });
  if (pod.metadata.deletionTimestamp)
    return text('caption', evictedBy && !isShort ? say('evictedTerminating') : 'Terminating', {
      tone: 'warning',
      addedIn: deletedAt ? 'deleted' : undefined,
    });
  if (node?.fault === 'poweredOff')
    return text('caption', say('notRunning'), { tone: 'failed', addedIn: 'failed' });
  const runs = runtimeViewOf(pod, context).containers.some(({ status }) => status === 'Running');
  if (node?.fault === 'cableCut' || (node?.back?.how === 'reconnected' && !node.isReady))
    return fields.has('restarts') && runs
      ? text('caption', say('stillRunning'), { tone: 'ready' })
      : text('caption', say('unreachable'), { tone: 'warning', addedIn: 'failed' });
  const { tone, word } = podState(pod, context);
  if (isShort && word.text === 'ContainerCreating') return { ...word, text: say('starting') };
  if (tone !== 'ready') return word;
  if (!runs) return text('caption', say('notRunning'), { tone: 'failed' });
  if (createdAt)
    return placed.isReplacement || !fields.has('containers')
      ? text('caption', common('added'), {
          tone: 'accent',
        })
      : word;
  if (node?.back?.how === 'reconnected' && fields.has('restarts') && !exit)
    return text('caption', say('keptRunning'), { tone: 'accent' });
  const hasEmptyNode = nodes.some(
    ({ name, back, isReady }) =>
      back && isReady && pods.every((each) => each.isGone || each.machine !== name),
  );
  return hasEmptyNode
    ? text('caption', say('stays'), { tone: 'accent', addedIn: 'removed' })
    : word;
}

function containerCard(placed: PlacedPod, facts: Facts, density: Density): Group {
  const { pod, image, containerIndex, startedAt } = placed;
  const { name = '' } = pod.spec.containers[containerIndex] ?? {};
  const runs =
    facts.context.observer.runtime.get(runtimeUidOf(pod))?.containers.get(name)?.state ===
    'running';
  const moment = startedAt ? 'started' : undefined;
  return box(
    runs ? 'card' : 'outline',
    [
      row([
        text('caption', say('container')),
        text('name', shorten(shortImage(image), 18), {
          names: [image],
          field: { path: `spec.containers.${containerIndex}.image` },
        }),
      ]),
      ...restartItems(placed, facts, density),
      moreText(pod.spec.containers.length - 1),
    ],
    {
      id: containerId(placed),
      names: ['container'],
      tone: runs ? 'ready' : 'quiet',
      addedIn: moment,
      // With enough room, the number is on the arrow from its image.
      badge: density.detail === 'full' && facts.context.fields.has('images') ? undefined : moment,
      padding: density.detail === 'full' ? [14, 8] : [14, 4],
    },
  );
}

function restartItems(
  { pod, exit, restart }: PlacedPod,
  { context }: Facts,
  { detail }: Density,
): Items {
  const count = Math.max(
    restart?.record.attempt ?? 0,
    ...(pod.status?.containerStatuses ?? []).map(({ restartCount }) => restartCount),
  );
  const hasCrashed = exit?.record.exitCode !== 0;
  return [
    exit &&
      text('title', say(hasCrashed ? 'crashed' : 'exited'), {
        tone: hasCrashed ? 'failed' : 'quiet',
        badge: 'exited',
        addedIn: 'exited',
      }),
    restart &&
      text(
        'title',
        say(
          detail === 'least' || !context.fields.has('containers')
            ? 'restarted'
            : 'restartedByKubernetes',
        ),
        { tone: 'ready', badge: 'restarted', addedIn: 'restarted' },
      ),
    context.fields.has('restarts') &&
      detail !== 'least' &&
      text('caption', say('restartCount', restart ? `${count - 1} → ${count}` : count), {
        names: ['RESTARTS'],
        addedIn: restart && 'restarted',
      }),
  ];
}

function ownerText({ owner }: PlacedPod, { detail }: Density): Text | false {
  if (owner === undefined)
    return text('caption', say('noOwner'), { tone: 'plain', names: ['owner'] });
  return (
    detail !== 'least' &&
    text('caption', owner.kind, { key: owner.uid, names: [owner.name, 'owner'] })
  );
}

/** Returns the Pods that have no node, and the outlines of those that do not exist yet. */
export function unplacedItem(facts: Facts, density: Density): Item | false {
  const pods = podsOn('', facts).filter(({ isGone }) => !isGone);
  const shown = shownPods(pods, facts, 1);
  const outline = facts.context.outlines.find(({ kind }) => kind === 'Pod');
  if (pods.length === 0)
    return (
      outline !== undefined &&
      column([
        outlineCard(outline, {
          columns: 2,
          padding: paddingOf(density) ?? [14, 5],
          keepsSize: true,
        }),
      ])
    );
  return row([
    ...shown.map((each) => podItem(each, undefined, facts, { ...density, detail: 'least' })),
    moreText(pods.length - shown.length),
    density.detail !== 'least' && text('caption', say('noNode')),
  ]);
}
