/** Builds each cluster's outline, with its name and the sign of the current context. */
import type { CurrentContext } from '../../worker/protocol.ts';
import type { Figure } from '../frame.ts';
import { centreOf } from '../geometry.ts';
import { fitText, rect, text } from '../overlay/shapes.ts';
import { truncateEnd } from '../text.ts';
import { type ClusterPart, NARROW_OUTLINE } from './cluster-part.ts';
import type { ClustersMessages } from './messages.ts';
import { tagAt } from './tag.ts';

/** The longest name of a context that is shown in full, in characters. */
const MAX_CONTEXT_NAME = 14;

/** Returns the outline, which lies below the links, and the labels, which lie above them. */
export function outlineFigures(
  { name, outline, vacancy, isNodeless }: ClusterPart,
  isLost: boolean,
  context: CurrentContext | undefined,
  messages: ClustersMessages,
): { readonly outline: Figure; readonly labels: Figure } {
  const { x, y, width } = outline;
  const isCurrent = context?.cluster === name;
  const isNarrow = width < NARROW_OUTLINE;
  const title = isNodeless || isNarrow ? name : `${messages.cluster} ${name}`;
  const tags = [tagAt({ x: x + 12, y }, 0, 'title', title)];
  const next = () => ({ x: Math.max(...tags.map(({ box }) => box.x + box.width)) + 6, y });
  if (isCurrent) {
    const other = context.name === name ? '' : truncateEnd(context.name, MAX_CONTEXT_NAME, 1);
    tags.push(
      tagAt(next(), 0, 'current', isNarrow ? messages.current : messages.currentContext(other)),
    );
  }
  const remark = isNodeless ? fitText([...messages.karmada, ''], x + width - next().x - 28) : '';
  if (remark !== '') tags.push(tagAt(next(), 0, 'soft', remark));
  const empty = isNodeless ? [...messages.karmadaEmpty, ''] : [messages.noWorkloads];
  return {
    outline: {
      key: `outline/${name}`,
      shapes: [rect(isLost ? 'outline lost' : 'outline', outline, 16)],
    },
    labels: {
      key: `labels/${name}`,
      shapes: [
        ...tags.flatMap(({ shapes }) => shapes),
        ...(vacancy ? [text('soft', centreOf(vacancy), fitText(empty, vacancy.width))] : []),
      ],
    },
  };
}
