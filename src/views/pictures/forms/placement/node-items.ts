/** Draws a node's box, and the lines about its state. */
import {
  box,
  changedValue,
  grid,
  type GroupOptions,
  type Items,
  row,
  text,
} from '../../../../lib/picture/items.ts';
import type { Group, Item } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { shorten, shortLabel } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import { type Density, moreText, paddingOf } from './folding.ts';
import type { NodeFacts } from './node-facts.ts';

export const nodeId = ({ name }: NodeFacts): string => `machine/${name}`;

export const nodeBox = (
  node: NodeFacts,
  items: Items,
  density: Density,
  options?: GroupOptions,
): Group =>
  box('machine', items, {
    id: nodeId(node),
    key: nodeId(node),
    names: [node.name, 'node'],
    tone: node.fault && 'failed',
    padding: paddingOf(density),
    gap: density.detail === 'least' ? 5 : 8,
    ...options,
  });

export const nodeName = ({ name }: NodeFacts, columns = 2): Group =>
  grid(columns, [text('caption', say('node')), text('name', shorten(name, 18))], { gap: [7, 0] });

/** The real state of the power and the cable. */
export function faultText({ fault, failedAt, back }: NodeFacts): Item | undefined {
  const moment = failedAt ? 'failed' : undefined;
  if (fault) return text('title', say(fault), { tone: 'failed', badge: moment, addedIn: moment });
  return back && text('title', say(back.how), { tone: 'ready', badge: 'back', addedIn: 'back' });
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
export function markItems(
  node: NodeFacts,
  { context: { fields } }: Facts,
  density: Density,
): Items {
  const moment = node.cordonedAt ? 'cordoned' : undefined;
  return [
    node.node?.spec?.unschedulable === true &&
      text('title', say(density.detail === 'least' ? 'cordoned' : 'cordonedInFull'), {
        tone: 'warning',
        names: ['cordoned-node', 'SchedulingDisabled'],
        badge: moment,
        addedIn: moment,
      }),
    fields.has('taints') && taintItem(node, density),
    fields.has('labels') && labelsItem(node, density),
  ];
}

function taintItem({ taints, taintedAt }: NodeFacts, { detail }: Density): Item | false {
  const [first] = taints;
  if (first === undefined) return false;
  const { key, effect } = first;
  const name = shorten(key.replace(/^.*\//, ''), 16);
  const moment = taintedAt ? 'tainted' : undefined;
  return row(
    [
      text('title', say('taint'), { tone: 'warning' }),
      text('value', detail === 'least' ? name : `${name}:${effect}`, {
        tone: 'warning',
        badge: moment,
      }),
      moreText(taints.filter((each) => each.key !== key).length),
    ],
    { names: ['taint', 'Taints', key, effect], addedIn: moment },
  );
}

function labelsItem({ labels, labelsBefore }: NodeFacts, { detail }: Density): Item | false {
  const added = labels.filter((pair) => !labelsBefore.includes(pair));
  const removed = labelsBefore.filter((pair) => !labels.includes(pair));
  const all = [...new Set([...added, ...removed, ...labels])];
  const shown = all.slice(0, detail === 'least' ? 1 : 2).map((pair, index) =>
    text('pair', shortLabel(pair, 20), {
      names: [pair],
      addedIn: added.includes(pair) ? 'labelled' : undefined,
      removedIn: removed.includes(pair) ? 'labelled' : undefined,
      badge: index === 0 && added.length + removed.length > 0 ? 'labelled' : undefined,
    }),
  );
  return all.length > 0 && row([...shown, moreText(all.length - shown.length)]);
}
