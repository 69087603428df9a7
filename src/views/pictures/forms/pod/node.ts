/** Draws the node around Pods: the kernel that they share, and the node's own list of their processes. */
import { box, row, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import type { FormContext } from '../../form.ts';
import { partOf } from '../../object-items.ts';
import { processesId } from './details.ts';
import type { PodFacts } from './facts.ts';
import { clip } from './sources.ts';

/** Returns the arrangement unchanged, unless all its Pods are on one node. */
export function onNode(
  inner: Arrangement,
  pods: readonly PodFacts[],
  context: FormContext,
  isTight: boolean,
): Arrangement {
  const { fields } = context;
  const [first] = pods;
  const node = first?.view.node;
  if (!fields.has('node') || !first || !node || pods.some(({ view }) => view.node !== node))
    return inner;
  const kernel =
    fields.has('kernel') &&
    !!first.contents?.kernel &&
    box('card', [row([text('title', say('kernel')), text('focus', first.contents.kernel)])], {
      id: 'kernel',
      names: ['linux-kernel'],
      tone: 'accent',
    });
  const list = fields.has('processes') && processList(first, isTight ? 12 : 20);
  const links: Link[] = [
    ...(kernel ? pods : []).map(({ pod }): Link => ({
      from: partOf(pod, context).id,
      to: 'kernel',
      style: 'path',
      axis: 'y',
    })),
    ...(list ? first.containers.slice(0, 1) : []).map((container): Link => ({
      from: processesId(container),
      to: 'node-processes',
      style: 'relation',
      axis: 'x',
      label: isTight ? undefined : text('caption', say('sameProcess')),
    })),
  ];
  const root = box(
    'machine',
    [
      row([text('caption', 'Node'), text('name', node)]),
      row([inner.root, list], { gap: isTight ? 16 : 170 }),
      kernel && { type: 'space', height: 10 },
      kernel,
    ],
    { id: 'node', key: `machine/${node}`, names: [node], gap: 6, padding: [10, 6] },
  );
  return { root, links: [...inner.links, ...links] };
}

function processList({ containers }: PodFacts, length: number): Group {
  const lines = containers.flatMap(({ run, exit }) => {
    const [main] = run?.processes ?? [];
    const line = (pid: number): string =>
      `PID ${pid}  ${clip(main?.command ?? run?.command ?? '', length)}`;
    return [
      exit && text('value', line(exit.record.pid), { removedIn: 'exited' }),
      main && text('value', line(main.pidOnNode), exit && { tone: 'accent', addedIn: 'restarted' }),
    ];
  });
  return box('area', [text('caption', say('nodeProcesses')), ...lines], {
    id: 'node-processes',
    keepsSize: true,
    padding: [8, 6],
  });
}
