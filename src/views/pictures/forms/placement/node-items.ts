/** Draws a node, and the lines about its state. */
import { briefText, changedValue, type Items, row, text } from '../../../../lib/picture/items.ts';
import { list, moreText } from '../../../../lib/picture/list.ts';
import type { Group, Item, Part } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { nodeCard, type NodeCardOptions } from '../../cards.ts';
import { shorten, shortLabel } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import type { NodeFacts } from './node-facts.ts';

export const nodeId = ({ name }: NodeFacts): string => `machine/${name}`;

/** Gives a part its moment's number, if that has happened. */
export const during = (moment: string, hasHappened: unknown): Part =>
  hasHappened ? { badge: moment, addedIn: moment } : {};

export const nodeItem = (node: NodeFacts, rows: Items, options?: NodeCardOptions): Group =>
  nodeCard(node.name, rows, {
    names: [node.name, 'node'],
    tone: node.fault && 'failed',
    // A number on a Pod's corner must not cover the line above it.
    gap: 6,
    ...options,
  });

/** The real state of the power and the cable. */
export function faultText({ fault, failedAt, back }: NodeFacts): Item | undefined {
  if (fault) return text('title', say(fault), { tone: 'failed', ...during('failed', failedAt) });
  return back && text('title', say(back.how), { tone: 'ready', ...during('back', true) });
}

export function statusItem({ node, isReady, readinessChangedAt }: NodeFacts): Item {
  if (node === undefined) return text('caption', say('notRegistered'), { tone: 'warning' });
  const [now, before] = isReady ? ['Ready', 'NotReady'] : ['NotReady', 'Ready'];
  return changedValue(
    text('name', now, { tone: isReady ? 'ready' : 'failed', names: [now, 'STATUS'] }),
    readinessChangedAt ? before : undefined,
    isReady ? 'ready' : 'not-ready',
  );
}

/** The cordon, the taints and the labels of the Node object. */
export const markItems = (node: NodeFacts, { context: { fields } }: Facts): Items => [
  node.node?.spec?.unschedulable === true &&
    briefText('title', say('cordonedInFull'), say('cordoned'), {
      tone: 'warning',
      names: ['cordoned-node', 'SchedulingDisabled'],
      ...during('cordoned', node.cordonedAt),
    }),
  fields.has('taints') && taintItem(node),
  fields.has('labels') && labelsItem(node),
];

function taintItem({ taints, taintedAt }: NodeFacts): Item | false {
  const [first] = taints;
  if (first === undefined) return false;
  const { key, effect } = first;
  const name = shorten(key.replace(/^.*\//, ''), 16);
  const { badge, addedIn } = during('tainted', taintedAt);
  return row(
    [
      text('title', say('taint'), { tone: 'warning' }),
      briefText('value', `${name}:${effect}`, name, { tone: 'warning', badge }),
      moreText(taints.filter((each) => each.key !== key).length),
    ],
    { names: ['taint', 'Taints', key, effect], addedIn },
  );
}

function labelsItem({ labels, labelsBefore }: NodeFacts): Item | false {
  const added = labels.filter((pair) => !labelsBefore.includes(pair));
  const removed = labelsBefore.filter((pair) => !labels.includes(pair));
  const all = [...new Set([...added, ...removed, ...labels])];
  const draw = (pair: string): Item =>
    text('pair', shortLabel(pair, 20), {
      names: [pair],
      ...during('labelled', added.includes(pair)),
      ...(removed.includes(pair) && { removedIn: 'labelled', badge: 'labelled' }),
    });
  return all.length > 0 && list(all, draw, { places: 3 });
}
