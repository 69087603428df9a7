/** A Pod's start: the API server stores it, the scheduler chooses a node, and its kubelet starts it. */
import {
  box,
  chain,
  column,
  foldable,
  row,
  type Step,
  text,
} from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { nodeCard, podCard } from '../../cards.ts';
import { heading, shorten, shortImage } from '../../object-items.ts';
import { type Facts, indexPods } from './facts.ts';
import { clusterArea, withLaptop } from './laptop.ts';
import { nodeList } from './lists.ts';
import type { NodeFacts } from './node-facts.ts';
import { during, faultText, markItems, nodeItem } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';

const action = (moment: string, label: Phrase): Step => ({
  style: 'path',
  ...during(moment, true),
  label: text('caption', label, { tone: 'accent' }),
});

/** Draws the subject's newest Pod. */
export function arrangeStart(all: Facts): Group {
  const facts = { ...all, ...indexPods(all.pods.filter(({ isGone }) => !isGone).slice(-1)) };
  const [placed] = facts.pods;
  const workers = facts.nodes.filter(
    ({ name, isControlPlane }) => !isControlPlane || name === placed?.machine,
  );
  const host = facts.nodes.find(({ isControlPlane }) => isControlPlane);
  const components = column(
    [
      box('card', [text('title', say('apiServer')), placed && record(placed)], {
        id: 'api-server',
        names: ['api-server'],
        minHeight: 110,
        minWidth: 160,
      }),
      box('card', [text('title', say('scheduler'))], { id: 'scheduler', names: ['scheduler'] }),
    ],
    {
      gap: 'links',
      links: placed?.scheduledAt
        ? [{ from: 'scheduler', to: 'record', ...action('scheduled', say('chooses')) }]
        : [],
    },
  );
  const cluster = row(
    [
      nodeCard(host?.name ?? '', [components], { id: 'control-plane' }),
      nodeList(workers, facts, (node) => worker(node, facts), {
        columns: 1,
        places: 2,
        fewest: 1,
        wraps: undefined,
      }),
    ],
    { gap: 'wide' },
  );
  if (!facts.context.fields.has('laptop')) return cluster;
  const style = placed ? 'path' : 'possible';
  const sent: Link = { from: 'kubectl', to: 'api-server', axis: 'x', style, addedIn: 'stored' };
  const area = clusterArea([text('title', say('cluster')), cluster]);
  return foldable('low', withLaptop(area, facts, [sent]), cluster);
}

function record({ pod, machine }: PlacedPod): Group {
  const part = { tone: 'accent', addedIn: 'scheduled', field: { path: 'spec.nodeName' } } as const;
  const node = machine ? text('value', shorten(machine, 14), part) : text('value', '?');
  const items = [
    text('caption', say('storesSavedState'), { tone: 'accent' }),
    heading(pod),
    row([text('caption', say('node')), node]),
  ];
  return box('card', items, {
    id: 'record',
    key: pod.metadata.uid,
    tone: 'accent',
    ...during('stored', true),
    padding: 'slim',
  });
}

function worker(node: NodeFacts, facts: Facts): Group {
  const { context } = facts;
  const placed = facts.pods.find(({ machine }) => machine === node.name);
  const id = `kubelet/${node.name}`;
  const kubelet = box('card', [text('title', 'kubelet')], {
    id,
    names: ['kubelet'],
    keepsSize: true,
  });
  const card = (content: Group): Group =>
    nodeItem(node, [...markItems(node, facts), content], {
      beside: [faultText(node)],
      grows: true,
      minWidth: 380,
    });
  if (placed === undefined) return card(row([kubelet], { align: 'start' }));
  const { pod, image, createdAt, pulledAt, startedAt } = placed;
  const seconds = createdAt && startedAt && Math.max(1, Math.round((startedAt - createdAt) / 1000));
  const isStarted = startedAt !== undefined || pod.status?.phase === 'Running';
  const rows = [
    row([
      text('caption', say(isStarted ? 'container' : 'image')),
      text('name', shorten(shortImage(image), 14), { names: [image] }),
    ]),
    seconds !== undefined && text('caption', say('secondsLater', seconds), { tone: 'accent' }),
  ];
  const addedIn = startedAt ? 'started' : 'scheduled';
  const isPulling = /Pull/.test(context.observer.podViewOf(pod).containers[0]?.status ?? '');
  const word = pulledAt && startedAt ? 'pullsAndStarts' : isPulling ? 'pulls' : 'starts';
  return card(
    chain([kubelet, action('started', say(word)), podCard(pod, context, rows, { addedIn })], {
      links: [{ from: 'api-server', to: id, axis: 'x', style: 'path', addedIn }],
    }),
  );
}
