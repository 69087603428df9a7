/** Marks a Pod with a stand-in: a dashed plate beside its status, or a diamond if there is no room. */
import type { PodGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { hasStandIn, sansWidth } from '../text.ts';
import { hasRing } from './rings.ts';

/** Without a text, the mark is a diamond. */
type StandInGlyph = Pick<PodGlyph, 'key' | 'box'> & { readonly text: string };

/** The width of a large capsule that holds the longest status and the plate. */
const PLATE_FROM = 215;

export const standIns: Layer = {
  name: 'stand-ins',
  draw(root, { pods, machines }) {
    const label = machines[0]?.messages.standIn ?? '';
    const marked = pods
      .filter(({ pod, size }) => size !== 'quiet' && hasStandIn(pod))
      .map((glyph) => {
        const { key, box, size } = glyph;
        const hasRoom = size === 'large' && box.width >= PLATE_FROM && !hasRing(glyph);
        return { key, box, text: hasRoom ? label : '' };
      });
    joinGlyphs(root, 'stand-in', marked, drawMark);
  },
};

function drawMark(g: SVGGElement, { box, text }: StandInGlyph): void {
  const isPlate = text !== '';
  const width = isPlate ? sansWidth(text) + 8 : Math.min(7, box.height / 2);
  const height = isPlate ? 13 : width;
  const [right, bottom] = isPlate ? [16, 9] : [box.height / 10, box.height / 20];
  const [x, y] = [box.x + box.width - right - width, box.y + box.height - bottom - height];
  setAttrs(g, {
    transform: `translate(${round(x)},${round(y)})`,
    'data-shape': isPlate ? 'plate' : 'diamond',
  });
  setAttrs(childOf(g, 'rect', 'mark'), {
    width: round(width),
    height: round(height),
    rx: isPlate ? 3 : 1,
    transform: isPlate ? undefined : `rotate(45 ${round(width / 2)} ${round(width / 2)})`,
  });
  const label = childOf(g, 'text', 'text');
  setAttrs(label, { x: round(width / 2), y: 10.5 });
  setText(label, text);
}
