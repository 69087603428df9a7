/** A Pod's rules above the nodes, each of which meets them or not. */
import { untoleratedTaint } from '../../../../k8s/client/index.ts';
import { box, column, grid, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link, Moment, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { outlineCard } from '../../cards.ts';
import { partOf, podState, shorten, shortImage, shortName } from '../../object-items.ts';
import { momentAt } from '../../shown-moments.ts';
import { type Check, checksOn, resourcesOf, ruleItems, strategyItems } from './fit-checks.ts';
import {
  type FitFacts,
  formatAmount,
  isPreempted,
  labelsOn,
  requestOf,
  requiredKeysOf,
} from './fit-facts.ts';
import { type Density, isNamed, moreText, podsOn, shownNodes, shownPods } from './folding.ts';
import type { NodeFacts } from './node-facts.ts';
import { faultText, nodeBox, nodeId, nodeName, statusItem } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';

const densities: readonly Density[] = [
  { maxNodes: 4, maxPods: 4, podColumns: 1, detail: 'full' },
  { maxNodes: 4, maxPods: 6, podColumns: 2, detail: 'full' },
  { maxNodes: 4, maxPods: 4, podColumns: 1, detail: 'tight' },
  { maxNodes: 3, maxPods: 3, podColumns: 1, detail: 'least' },
  { maxNodes: 2, maxPods: 2, podColumns: 1, detail: 'least' },
  { maxNodes: 2, maxPods: 1, podColumns: 1, detail: 'least' },
  { maxNodes: 1, maxPods: 1, podColumns: 1, detail: 'least' },
];

export const arrangeFit = (facts: FitFacts): Arrangement[] =>
  densities.map((density) => arrange(facts, density));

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

function arrange(facts: FitFacts, density: Density): Arrangement {
  const { focus, context } = facts;
  const all = facts.nodes.filter(
    (node, _, nodes) =>
      !node.isControlPlane ||
      nodes.every(({ isControlPlane }) => isControlPlane) ||
      isNamed(node, facts) ||
      podsOn(node.name, facts).length > 0,
  );
  // The control plane is the first to give way, also if it is named.
  const candidates =
    all.length > density.maxNodes ? all.filter((each) => !each.isControlPlane) : all;
  const nodes = shownNodes(candidates.length > 0 ? candidates : all, facts, density).map(
    (node) => [node, checksOn(node, facts, density)] as const,
  );
  const [outline] = context.outlines;
  const waiting = podsOn('', facts).filter((each) => !each.isGone && each !== focus);
  const top = [
    focus ? rulesCard(focus, facts, density) : outline && outlineCard(outline, { columns: 2 }),
  ];
  const rest = [
    ...waiting.slice(0, 1).map((each) => podChip(each, facts, density, false)),
    moreText(waiting.length - 1),
    waiting.length > 0 && density.detail !== 'least' && text('caption', say('noNode')),
    all.length > nodes.length && text('caption', say('moreNodes', all.length - nodes.length)),
  ];
  const layers = column(
    [
      ...top,
      row(
        nodes.map(([node, checks]) => nodeItem(node, checks, facts, density)),
        { gap: density.detail === 'full' ? 18 : 8 },
      ),
    ],
    { gap: density.detail === 'least' ? 24 : 32 },
  );
  return {
    root: column([layers, rest.some(Boolean) && row(rest, { gap: 10 })], { gap: 10 }),
    links: nodes.flatMap(([node, checks]) => linksTo(node, checks, facts)),
  };
}

/** A waiting Pod itself, or else the owner whose Pods have the rules. */
function rulesCard(focus: PlacedPod, facts: FitFacts, density: Density): Group {
  const { pod, machine, owner, createdAt } = focus;
  const isWaiting = machine === '';
  const [kind, name] =
    owner && !isWaiting ? [owner.kind, shorten(owner.name)] : ['Pod', shortName(pod)];
  const title = row(
    [
      text('caption', kind),
      text('name', name),
      facts.context.fields.has('images') && isWaiting && text('value', shortImage(focus.image)),
      isWaiting && text('title', 'Pending', { tone: 'waiting', names: ['Pending'] }),
    ],
    { keepsSize: true },
  );
  const rules = [...ruleItems(pod, facts, density), ...strategyItems(focus, facts)];
  const isFlat = density.detail === 'full' && rules.length < (isWaiting ? 2 : 3);
  const moment = isWaiting && createdAt ? 'stored' : undefined;
  const columns = density.detail === 'least' ? 1 : Math.min(2, rules.length);
  return grid(
    isFlat ? rules.length + 1 : 1,
    isFlat
      ? [title, ...rules]
      : [title, rules.length > 0 && grid(columns, rules, { gap: [14, 0] })],
    {
      frame: isWaiting ? 'pod' : 'card',
      id: 'rules',
      key: isWaiting ? pod.metadata.uid : (owner?.uid ?? pod.metadata.uid),
      names: [isWaiting ? pod.metadata.name : (owner?.name ?? pod.metadata.name)],
      tone: isWaiting ? 'waiting' : undefined,
      badge: moment,
      addedIn: moment,
      gap: [22, 0],
      padding: [16, density.detail === 'least' ? 2 : 5],
    },
  );
}

function linksTo(node: NodeFacts, checks: readonly Check[], facts: FitFacts): Link[] {
  const { focus } = facts;
  if (focus === undefined) return [];
  const ends = { from: 'rules', to: nodeId(node), axis: 'y' } as const;
  const placed = podsOn(node.name, facts).filter(
    ({ pod, owner, isGone, deletedAt }) =>
      (pod === focus.pod || (owner && owner.uid === focus.owner?.uid)) && !isGone && !deletedAt,
  );
  if (focus.machine !== '' && placed.length > 0) {
    const moment = focus.scheduledAt && focus.machine === node.name ? 'scheduled' : undefined;
    const label = text('caption', say('scheduled'));
    return [{ ...ends, style: 'path', badge: moment, addedIn: moment, label }];
  }
  if (checks.some(({ passes }) => passes === false))
    return [{ ...ends, style: 'dashed', tone: 'failed', isBroken: true }];
  return focus.machine === '' ? [{ ...ends, style: 'possible' }] : [];
}

function nodeItem(
  node: NodeFacts,
  checks: readonly Check[],
  facts: FitFacts,
  density: Density,
): Group {
  const pods = podsOn(node.name, facts);
  const shown = shownPods(pods, facts, density.maxPods);
  const breaksRule = checks.some(({ passes }) => passes === false);
  const meetsNewTaint = ({ pod }: PlacedPod): boolean =>
    node.taintedAt !== undefined &&
    facts.context.fields.has('taints') &&
    untoleratedTaint(node.taints, pod.spec.tolerations, ['NoSchedule']) !== undefined;
  const chips = shown.map((each) =>
    podChip(each, facts, density, each === facts.focus ? breaksRule : meetsNewTaint(each)),
  );
  const fault = faultText(node) ?? (!node.isReady && statusItem(node));
  return nodeBox(
    node,
    [
      row([nodeName(node), moreText(density.detail === 'least' ? pods.length - shown.length : 0)]),
      fault,
      ...checks.map(({ item }) => item),
      column(
        [
          chips.length > 0 && grid(density.podColumns, chips, { gap: [10, 4], keepsSize: true }),
          density.detail !== 'least' && moreText(pods.length - shown.length),
          pods.length === 0 && text('caption', say('noPods'), { tone: 'quiet' }),
        ],
        { grows: true },
      ),
    ],
    density,
    {
      grows: true,
      gap: density.detail === 'least' ? 2 : 4,
      padding: density.detail === 'full' ? [14, 7] : [8, 4],
      minWidth: { full: 270, tight: 220, least: 170 }[density.detail],
    },
  );
}

/** @param breaksRule whether its node would not accept it now. */
function podChip(placed: PlacedPod, facts: FitFacts, density: Density, breaksRule: boolean): Group {
  const { pod, isGone, deletedAt, image, isReplacement, machine } = placed;
  const { context } = facts;
  const { tone, word } = podState(pod, context);
  const end = isPreempted(pod) ? 'preempted' : 'deleted';
  const note = (): Text | false => {
    if (end === 'preempted') return text('caption', say('preempted'), { tone: 'failed' });
    if (isGone) return text('caption', common('deleted'), { tone: 'quiet' });
    if (tone !== 'ready')
      return word.text === 'ContainerCreating' ? { ...word, text: say('starting') } : word;
    return (
      breaksRule && !context.hidesCauses && text('title', say('keptRunning'), { tone: 'accent' })
    );
  };
  const details = [
    ...resourcesOf(facts).map((each) => text('value', formatAmount(requestOf(pod, each), each))),
    ...(context.fields.has('images') ? [text('value', shorten(shortImage(image), 16))] : []),
    ...(context.fields.has('priority')
      ? [text('caption', say('priorityOf', pod.spec.priority ?? 0))]
      : []),
  ];
  const state = note();
  const name = text('name', shortName(pod, density.detail === 'least' && state ? 12 : 16));
  const moment = isReplacement && machine === '' ? 'replaced' : undefined;
  const parts = [density.detail === 'full' && text('caption', 'Pod'), name];
  const isLeast = density.detail === 'least';
  const rest = isLeast && state ? [state] : [...details, state];
  return box(
    'pod',
    isLeast && details.length > 1 && !state ? [name, row(rest)] : [row([...parts, ...rest])],
    {
      ...partOf(pod, context),
      tone,
      badge: deletedAt ? end : moment,
      addedIn: placed.scheduledAt ? 'scheduled' : moment,
      removedIn: isGone ? end : undefined,
      gap: 0,
      padding: [density.detail === 'least' ? 10 : 14, 2],
    },
  );
}
