/** A Pod's start: the API server stores it, the scheduler chooses a node, and its kubelet starts it. */
import { box, column, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { podCard } from '../../cards.ts';
import { heading, partOf, shorten, shortImage } from '../../object-items.ts';
import { type Facts, indexPods } from './facts.ts';
import { type Density, paddingOf, shownNodes } from './folding.ts';
import { laptopBox } from './laptop.ts';
import type { NodeFacts } from './node-facts.ts';
import { faultText, markItems, nodeBox, nodeId, nodeName } from './node-items.ts';
import type { PlacedPod } from './pod-facts.ts';

/** Draws the subject's newest Pod. */
export function arrangeStart(all: Facts): Arrangement[] {
  const facts = { ...all, ...indexPods(all.pods.filter(({ isGone }) => !isGone).slice(-1)) };
  return (['full', 'tight', 'least'] as const).map((detail) =>
    arrange(facts, { detail, maxNodes: 2, maxPods: 1, podColumns: 1 }),
  );
}

function arrange(facts: Facts, density: Density): Arrangement {
  const [placed] = facts.pods;
  const padding = paddingOf(density);
  const hasLaptop = facts.context.fields.has('laptop') && density.detail === 'full';
  const workers = facts.nodes.filter(
    ({ name, isControlPlane }) => !isControlPlane || name === placed?.machine,
  );
  const nodes = shownNodes(workers, facts, density);
  const host = facts.nodes.find(({ isControlPlane }) => isControlPlane);
  const components = column(
    [
      box('card', [text('title', say('apiServer')), placed && record(placed)], {
        id: 'api-server',
        names: ['api-server'],
        padding,
        gap: 6,
        minHeight: 116,
        minWidth: 160,
      }),
      box('card', [text('title', say('scheduler'))], {
        id: 'scheduler',
        names: ['scheduler'],
        padding,
      }),
    ],
    { gap: 44 },
  );
  const cluster = row(
    [
      box('machine', [host && nodeName(host), components], {
        id: 'control-plane',
        key: host && nodeId(host),
        padding,
        gap: 8,
      }),
      column([
        ...nodes.map((node) => worker(node, facts, density)),
        workers.length > nodes.length &&
          text('caption', say('moreNodes', workers.length - nodes.length)),
      ]),
    ],
    { gap: density.detail === 'least' ? 20 : 40 },
  );
  const links = placed ? linksOf(placed, facts, density) : [];
  if (hasLaptop)
    links.unshift({
      from: 'kubectl',
      to: 'api-server',
      axis: 'x',
      style: placed ? 'path' : 'possible',
      addedIn: 'stored',
    });
  return {
    root: hasLaptop
      ? row(
          [
            laptopBox(facts, density),
            box('area', [text('title', say('cluster')), cluster], {
              id: 'cluster',
              names: ['cluster'],
              tone: 'network',
              gap: 6,
            }),
          ],
          { gap: 40 },
        )
      : cluster,
    links,
  };
}

function record({ pod, machine }: PlacedPod): Group {
  const node = machine
    ? text('value', shorten(machine, 14), {
        tone: 'accent',
        addedIn: 'scheduled',
        field: { path: 'spec.nodeName' },
      })
    : text('value', '?');
  return box(
    'card',
    [
      text('caption', say('storesSavedState'), { tone: 'accent' }),
      heading(pod),
      row([text('caption', say('node')), node]),
    ],
    {
      id: 'record',
      key: pod.metadata.uid,
      tone: 'accent',
      badge: 'stored',
      addedIn: 'stored',
      padding: [14, 5],
    },
  );
}

function worker(node: NodeFacts, facts: Facts, density: Density): Group {
  const placed = facts.pods.find(({ machine }) => machine === node.name);
  const isWide = density.detail === 'full';
  const kubelet = box('card', [text('title', 'kubelet')], {
    id: `kubelet/${node.name}`,
    names: ['kubelet'],
    keepsSize: true,
    padding: paddingOf(density),
  });
  const pod = placed ? startedPod(placed, facts) : isWide && space({ width: 150 });
  return nodeBox(
    node,
    [
      row([nodeName(node), faultText(node)]),
      ...markItems(node, facts, density),
      grid(isWide ? 2 : 1, [kubelet, pod], { gap: [104, 36] }),
    ],
    density,
    { grows: true, minWidth: 210 },
  );
}

function startedPod({ pod, image, createdAt, startedAt }: PlacedPod, { context }: Facts): Group {
  const seconds = createdAt && startedAt && Math.max(1, Math.round((startedAt - createdAt) / 1000));
  const isStarted = startedAt !== undefined || pod.status?.phase === 'Running';
  return podCard(
    pod,
    context,
    [
      row([
        text('caption', say(isStarted ? 'container' : 'image')),
        text('name', shorten(shortImage(image), 14), { names: [image] }),
      ]),
      seconds !== undefined && text('caption', say('secondsLater', seconds), { tone: 'accent' }),
    ],
    { addedIn: startedAt ? 'started' : 'scheduled', minWidth: 150 },
  );
}

function linksOf(
  { pod, machine, scheduledAt, pulledAt, startedAt }: PlacedPod,
  { context }: Facts,
  { detail }: Density,
): Link[] {
  if (machine === '') return [];
  const action = (from: string, to: string, moment: string, label: Phrase): Link => ({
    from,
    to,
    style: 'path',
    badge: moment,
    addedIn: moment,
    label: text('caption', label, { tone: 'accent' }),
  });
  const kubelet = `kubelet/${machine}`;
  const isPulling = /Pull/.test(context.observer.podViewOf(pod).containers[0]?.status ?? '');
  const word = pulledAt && startedAt ? 'pullsAndStarts' : isPulling ? 'pulls' : 'starts';
  return [
    ...(scheduledAt ? [action('scheduler', 'record', 'scheduled', say('chooses'))] : []),
    {
      from: 'api-server',
      to: kubelet,
      axis: 'x',
      style: 'path',
      addedIn: startedAt ? 'started' : 'scheduled',
    },
    {
      ...action(kubelet, partOf(pod, context).id, 'started', say(word)),
      axis: detail === 'full' ? 'x' : 'y',
    },
  ];
}
