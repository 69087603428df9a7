/** Marks a Pod with a stand-in: a dashed plate after its labels, or a diamond if there is no room. */
import { partOf, type PodGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { hasStandIn } from '../text.ts';

export const standIns: Layer = {
  name: 'stand-ins',
  draw(root, { pods }) {
    const marked = pods.filter(({ pod, size }) => size !== 'quiet' && hasStandIn(pod));
    joinGlyphs(root, 'stand-in', marked, drawSign);
  },
};

function drawSign(g: SVGGElement, glyph: PodGlyph): void {
  const { box } = glyph;
  const side = Math.min(7, box.height / 2);
  const part = partOf(glyph, 'stand-in') ?? {
    x: box.width - side,
    y: box.height - side / 2,
    width: side,
    text: '',
  };
  const { text } = part;
  const isPlate = text !== '';
  const [width, height] = isPlate ? [part.width, 13] : [side, side];
  const [x, y] = [box.x + part.x + (part.width - width) / 2, box.y + part.y - height / 2];
  setAttrs(g, {
    transform: `translate(${round(x)},${round(y)})`,
    'data-shape': isPlate ? 'plate' : 'diamond',
  });
  setAttrs(childOf(g, 'rect', 'sign'), {
    width: round(width),
    height: round(height),
    rx: isPlate ? 3 : 1,
    transform: isPlate ? undefined : `rotate(45 ${round(width / 2)} ${round(width / 2)})`,
  });
  const label = childOf(g, 'text', 'text');
  setAttrs(label, { x: round(width / 2), y: 10.5 });
  setText(label, text);
}
