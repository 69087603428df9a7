/** Draws the node around Pods: the kernel that they share, and the node's own list of their processes. */
import { box, column, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import { nodeCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { partOf } from '../../object-items.ts';
import { processesId, processLine } from './details.ts';
import type { PodFacts } from './facts.ts';
import { clip } from './sources.ts';

/** Returns the picture unchanged, unless all its Pods are on one node. */
export function onNode(inner: Group, pods: readonly PodFacts[], context: FormContext): Group {
  const { fields } = context;
  const [first] = pods;
  const node = first?.view.node;
  if (!fields.has('node') || !first || !node || pods.some(({ view }) => view.node !== node))
    return inner;
  const kernel =
    fields.has('kernel') &&
    !!first.contents?.kernel &&
    box(
      'card',
      [
        row([text('title', say('kernel')), text('focus', first.contents.kernel)], {
          wraps: 'whole',
        }),
      ],
      {
        id: 'kernel',
        names: ['linux-kernel'],
        tone: 'accent',
      },
    );
  const list = fields.has('processes') && processList(first);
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
      label: text('caption', say('sameProcess'), { priority: 'low' }),
    })),
  ];
  const across = row([inner, list && space({ link: links.at(-1) }), list]);
  return nodeCard(node, [column([across, kernel], { gap: 22 })], { id: 'node', links });
}

function processList({ containers }: PodFacts): Group {
  const lines = containers.flatMap(({ run, exit }) => {
    const [main] = run?.processes ?? [];
    const command = clip(main?.command ?? run?.command ?? '', 20);
    return [
      exit && processLine(exit.record.pid, command, { removedIn: 'exited' }),
      main &&
        processLine(main.pidOnNode, command, exit && { tone: 'accent', addedIn: 'restarted' }),
    ];
  });
  return box('area', [text('caption', say('nodeProcesses')), ...lines], {
    id: 'node-processes',
    keepsSize: true,
    padding: 'slim',
  });
}
