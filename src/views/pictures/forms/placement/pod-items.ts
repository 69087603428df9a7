/** Draws a Pod on its node. */
import { box, briefText, type Items, row, text } from '../../../../lib/picture/items.ts';
import { moreText } from '../../../../lib/picture/list.ts';
import type { Group, Item, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { outlineCard, podCard } from '../../cards.ts';
import { podState, shorten, shortImage } from '../../object-items.ts';
import { runtimeUidOf, runtimeViewOf } from '../../pod-history.ts';
import type { Facts } from './facts.ts';
import { podList, podsOn } from './lists.ts';
import type { NodeFacts } from './node-facts.ts';
import { during } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';
import { podToleration } from './toleration.ts';

export const containerId = ({ pod }: PlacedPod): string => `container/${pod.metadata.uid}`;

/** A Pod's state, with a shorter word for the longest. */
export const briefState = (word: Text): Text =>
  word.text === 'ContainerCreating'
    ? { ...word, priority: 'low', brief: { ...word, text: say('starting') } }
    : word;

export function podItem(placed: PlacedPod, node: NodeFacts | undefined, facts: Facts): Group {
  const { pod, isGone, deletedAt, scheduledAt, isReplacement, owner } = placed;
  const { fields } = facts.context;
  const hasContainer = fields.has('containers') && node !== undefined && !isGone;
  const state = stateOf(placed, node, facts);
  const arrival = isReplacement && !fields.has('scheduler') ? 'replaced' : 'scheduled';
  const addedIn = arrival === 'replaced' || scheduledAt ? arrival : undefined;
  const end = deletedAt ? 'deleted' : isGone ? 'removed' : undefined;
  const rows = [
    node &&
      (state.text === 'Running'
        ? !hasContainer && { ...state, priority: 'medium' as const }
        : state),
    hasContainer && containerCard(placed, facts),
    ...(hasContainer || isGone || node?.fault === 'poweredOff' ? [] : restartItems(placed, facts)),
    node && podToleration(placed, node, facts),
    facts.refusals.has(pod.metadata.name) &&
      text('caption', say(deletedAt ? 'evictionWaited' : 'evictionRefused'), {
        tone: 'failed',
        ...during('refused', true),
      }),
    fields.has('owners') &&
      !isGone &&
      (owner
        ? text('caption', owner.kind, {
            key: owner.uid,
            names: [owner.name, 'owner'],
            priority: 'medium',
          })
        : text('caption', say('noOwner'), { tone: 'plain', names: ['owner'] })),
  ];
  return podCard(pod, facts.context, rows, {
    state: false,
    beside: [!node && state],
    padding: hasContainer ? undefined : 'slim',
    tone: state.tone === 'accent' ? 'ready' : state.tone,
    addedIn,
    removedIn: isGone ? end : undefined,
    badge: end ?? (fields.has('scheduler') ? undefined : addedIn),
  });
}

/** Says what really is the case, which on a failed node is not what the Pod's status says. */
function stateOf(
  placed: PlacedPod,
  node: NodeFacts | undefined,
  { context, nodes, pods }: Facts,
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
    return briefText(
      'caption',
      evictedBy ? say('evictedTerminating') : 'Terminating',
      'Terminating',
      {
        tone: 'warning',
        addedIn: deletedAt ? 'deleted' : undefined,
      },
    );
  if (node?.fault === 'poweredOff')
    return text('caption', say('notRunning'), { tone: 'failed', addedIn: 'failed' });
  const runs = runtimeViewOf(pod, context).containers.some(({ status }) => status === 'Running');
  if (node?.fault === 'cableCut' || (node?.back?.how === 'reconnected' && !node.isReady))
    return fields.has('restarts') && runs
      ? text('caption', say('stillRunning'), { tone: 'ready' })
      : text('caption', say('unreachable'), { tone: 'warning', addedIn: 'failed' });
  const { tone, word } = podState(pod, context);
  if (tone !== 'ready') return briefState(word);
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

function containerCard(placed: PlacedPod, facts: Facts): Group {
  const { pod, image, containerIndex, startedAt } = placed;
  const { observer, fields } = facts.context;
  const { name = '' } = pod.spec.containers[containerIndex] ?? {};
  const runs = observer.runtime.get(runtimeUidOf(pod))?.containers.get(name)?.state === 'running';
  const title = row(
    [
      text('caption', say('container')),
      text('name', shorten(shortImage(image), 18), {
        names: [image],
        field: { path: `spec.containers.${containerIndex}.image` },
      }),
    ],
    { wraps: 'whole' },
  );
  return box(
    runs ? 'card' : 'outline',
    [title, ...restartItems(placed, facts), moreText(pod.spec.containers.length - 1)],
    {
      id: containerId(placed),
      names: ['container'],
      tone: runs ? 'ready' : 'quiet',
      ...during('started', startedAt),
      // The number is then on the arrow from its image.
      ...(fields.has('images') && { badge: undefined }),
    },
  );
}

function restartItems({ pod, exit, restart }: PlacedPod, { context: { fields } }: Facts): Items {
  const count = Math.max(
    restart?.record.attempt ?? 0,
    ...(pod.status?.containerStatuses ?? []).map(({ restartCount }) => restartCount),
  );
  const hasCrashed = exit?.record.exitCode !== 0;
  const restarted = say(fields.has('containers') ? 'restartedByKubernetes' : 'restarted');
  return [
    exit &&
      text('title', say(hasCrashed ? 'crashed' : 'exited'), {
        tone: hasCrashed ? 'failed' : 'quiet',
        ...during('exited', true),
      }),
    restart &&
      briefText('title', restarted, say('restarted'), {
        tone: 'ready',
        ...during('restarted', true),
      }),
    fields.has('restarts') &&
      text('caption', say('restartCount', restart ? `${count - 1} → ${count}` : count), {
        names: ['RESTARTS'],
        addedIn: restart && 'restarted',
        priority: 'medium',
      }),
  ];
}

/** Returns the Pods that have no node, or else the outline of one that does not exist yet. */
export function unplacedItem(facts: Facts): Item | false {
  const pods = podsOn('', facts).filter(({ isGone }) => !isGone);
  const outline = facts.context.outlines.find(({ kind }) => kind === 'Pod');
  const after = [text('caption', say('noNode'), { priority: 'low' })];
  return (
    podList(pods, facts, (each) => podItem(each, undefined, facts), { places: 2, after }) ||
    (outline !== undefined &&
      outlineCard(outline, { columns: 2, padding: 'slim', keepsSize: true }))
  );
}
