/** A Pod's rules above the nodes, each of which meets them or not. */
import { untoleratedTaint } from '../../../../k8s/client/index.ts';
import { column, foldable, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Link, Moment, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { outlineCard, podCard } from '../../cards.ts';
import { podState, shorten, shortImage, shortName } from '../../object-items.ts';
import { momentAt } from '../../shown-moments.ts';
import { checksOn, resourcesOf, ruleItems, strategyItems } from './fit-checks.ts';
import {
  type FitFacts,
  formatAmount,
  isPreempted,
  labelsOn,
  requestOf,
  requiredKeysOf,
} from './fit-facts.ts';
import { nodeList, podList, podsOn, workersOf } from './lists.ts';
import type { NodeFacts } from './node-facts.ts';
import { during, faultText, nodeId, nodeItem, statusItem } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';
import { briefState } from './pod-items.ts';

/** The moments that only this layout has, or that it gives to the checked Pod. */
export function fitMoments({ nodes, focus, pods, context }: FitFacts): Moment[] {
  const keys = focus ? requiredKeysOf(focus.pod) : [];
  const name = focus?.pod.metadata.name ?? '';
  return [
    ...nodes.flatMap((node) =>
      labelsOn(node, keys, context).flatMap(({ addedAt, removedAt }) => [
        ...momentAt('labelled', addedAt, say('labelsChanged', node.name)),
        ...momentAt('unlabelled', removedAt, say('labelWasRemoved', node.name)),
      ]),
    ),
    ...momentAt(
      'scheduled',
      focus?.scheduledAt,
      say('podWasScheduled', name, focus?.machine ?? ''),
    ),
    ...pods.flatMap(({ pod, deletedAt }) =>
      isPreempted(pod)
        ? momentAt('preempted', deletedAt, say('podWasPreempted', pod.metadata.name))
        : [],
    ),
  ];
}

export function arrangeFit(facts: FitFacts): Group {
  const { focus, context } = facts;
  const [outline] = context.outlines;
  const waiting = podsOn('', facts).filter((each) => !each.isGone && each !== focus);
  const top = focus ? rulesCard(focus, facts) : outline && outlineCard(outline, { columns: 2 });
  const draw = (node: NodeFacts): Group => checkedNode(node, facts);
  const after = [text('caption', say('noNode'), { priority: 'low' })];
  return column([
    column([top, nodeList(workersOf(facts), facts, draw, { wraps: undefined })], { gap: 'links' }),
    podList(waiting, facts, (each) => podChip(each, facts, false), {
      places: 2,
      after,
      wraps: undefined,
    }),
  ]);
}

/** A waiting Pod itself, or else the owner whose Pods have the rules. */
function rulesCard(focus: PlacedPod, facts: FitFacts): Group {
  const { pod, machine, createdAt } = focus;
  const isWaiting = machine === '';
  const owner = isWaiting ? undefined : focus.owner;
  const title = row(
    [
      text('caption', owner?.kind ?? 'Pod'),
      text('name', owner ? shorten(owner.name) : shortName(pod)),
      facts.context.fields.has('images') && isWaiting && text('value', shortImage(focus.image)),
      isWaiting && text('title', 'Pending', { tone: 'waiting', names: ['Pending'] }),
    ],
    { keepsSize: true },
  );
  const rules = [...ruleItems(pod, facts), ...strategyItems(focus, facts)];
  return grid(rules.length > 2 ? 2 : 3, [title, ...rules], {
    frame: isWaiting ? 'pod' : 'card',
    id: 'rules',
    key: owner?.uid ?? pod.metadata.uid,
    names: [owner?.name ?? pod.metadata.name],
    tone: isWaiting ? 'waiting' : undefined,
    ...during('stored', isWaiting && createdAt),
    wraps: 'rows',
    gap: [20, 0],
    padding: 'slim',
  });
}

function linksTo(node: NodeFacts, breaksRule: boolean, facts: FitFacts): Link[] {
  const { focus } = facts;
  if (focus === undefined) return [];
  const ends = { from: 'rules', to: nodeId(node), axis: 'y' } as const;
  const hasPod = podsOn(node.name, facts).some(
    ({ pod, owner, isGone, deletedAt }) =>
      (pod === focus.pod || (owner && owner.uid === focus.owner?.uid)) && !isGone && !deletedAt,
  );
  if (focus.machine !== '' && hasPod) {
    const moment = during('scheduled', focus.scheduledAt && focus.machine === node.name);
    return [{ ...ends, ...moment, style: 'path', label: text('caption', say('scheduled')) }];
  }
  if (breaksRule) return [{ ...ends, style: 'dashed', tone: 'failed', isBroken: true }];
  return focus.machine === '' ? [{ ...ends, style: 'possible' }] : [];
}

function checkedNode(node: NodeFacts, facts: FitFacts): Group {
  const [pods, checks] = [podsOn(node.name, facts), checksOn(node, facts)];
  const breaksRule = checks.some(({ passes }) => passes === false);
  const meetsNewTaint = ({ pod }: PlacedPod): boolean =>
    node.taintedAt !== undefined &&
    facts.context.fields.has('taints') &&
    untoleratedTaint(node.taints, pod.spec.tolerations, ['NoSchedule']) !== undefined;
  const draw = (each: PlacedPod): Group =>
    podChip(each, facts, each === facts.focus ? breaksRule : meetsNewTaint(each));
  const chips =
    podList(pods, facts, draw, { columns: pods.length > 4 ? 2 : 1, gap: 5 }) ||
    text('caption', say('noPods'), { tone: 'quiet' });
  const rows = [
    faultText(node) ?? (!node.isReady && statusItem(node)),
    ...checks.map(({ item }) => item),
    column([chips], { grows: true, padding: [0, 3] }),
  ];
  return nodeItem(node, rows, {
    grows: true,
    padding: 'slim',
    gap: 3,
    minWidth: 270,
    links: linksTo(node, breaksRule, facts),
  });
}

/** @param breaksRule whether its node would not accept it now. */
function podChip(placed: PlacedPod, facts: FitFacts, breaksRule: boolean): Group {
  const { pod, isGone, deletedAt, image, isReplacement, machine } = placed;
  const { context } = facts;
  const { tone, word } = podState(pod, context);
  const end = isPreempted(pod) ? 'preempted' : 'deleted';
  const note = (): Text | false => {
    if (end === 'preempted') return text('caption', say('preempted'), { tone: 'failed' });
    if (isGone) return text('caption', common('deleted'), { tone: 'quiet' });
    if (tone !== 'ready') return briefState(word);
    return (
      breaksRule && !context.hidesCauses && text('title', say('keptRunning'), { tone: 'accent' })
    );
  };
  const state = note();
  const part = { priority: state ? 'medium' : undefined } as const;
  const details = [
    ...resourcesOf(facts).map((each) =>
      text('value', formatAmount(requestOf(pod, each), each), part),
    ),
    context.fields.has('images') && text('value', shorten(shortImage(image), 16), part),
    context.fields.has('priority') &&
      text('caption', say('priorityOf', pod.spec.priority ?? 0), part),
    state,
  ];
  const moment = isReplacement && machine === '' ? 'replaced' : undefined;
  const chip = podCard(pod, context, details, {
    columns: details.length + 1,
    state: false,
    padding: 'slim',
    badge: deletedAt ? end : moment,
    addedIn: placed.scheduledAt ? 'scheduled' : moment,
    removedIn: isGone ? end : undefined,
  });
  return foldable('high', chip, { ...chip, wraps: 'rows' });
}
