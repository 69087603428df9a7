/** Marks a Pod that has a stand-in: a dashed plate on its bottom edge, or a diamond if it is small. */
import type { PodGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { hasStandIn, sansWidth } from '../text.ts';

type StandInGlyph = Pick<PodGlyph, 'key' | 'box' | 'size'> & { readonly text: string };

export const standIns: Layer = {
  name: 'stand-ins',
  draw(root, { pods, machines }) {
    const text = machines[0]?.messages.standIn ?? '';
    const marked = pods
      .filter(({ pod, size }) => size !== 'quiet' && hasStandIn(pod))
      .map(({ key, box, size }) => ({ key, box, size, text }));
    joinGlyphs(root, 'stand-in', marked, drawMark);
  },
};

function drawMark(g: SVGGElement, { box, size, text }: StandInGlyph): void {
  const isSmall = size === 'small';
  const width = isSmall ? Math.min(7, box.height / 2) : sansWidth(text) + 8;
  const height = isSmall ? width : 13;
  // The bottom edge of a large capsule has the Pod's address.
  const [right, bottom] = isSmall ? [2, 0] : size === 'large' ? [16, 9] : [12, -8];
  const [x, y] = [box.x + box.width - right - width, box.y + box.height - bottom - height];
  setAttrs(g, { transform: `translate(${round(x)},${round(y)})`, 'data-size': size });
  setAttrs(childOf(g, 'rect', 'mark'), {
    width: round(width),
    height: round(height),
    rx: isSmall ? 1 : 3,
    transform: isSmall ? `rotate(45 ${round(width / 2)} ${round(width / 2)})` : undefined,
  });
  const label = childOf(g, 'text', 'text');
  setAttrs(label, { x: round(width / 2), y: 10.5 });
  setText(label, isSmall ? '' : text);
}
