/** Marks a Pod that is short of CPU. The sign is on its rim, so that it never changes the layout. */
import type { PodGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import { childOf, joinGlyphs, type Layer, setAttrs, setText } from '../layer.ts';
import { textWidth } from '../text.ts';

/** An hourglass in a square of 13 pixels. */
export const HOURGLASS = 'M3.5 3h6l-6 7h6z';
const SIDE = 13;

export const cpuSigns: Layer = {
  name: 'cpu-signs',
  draw(root, { pods }) {
    const marked = pods.filter(({ pod, size }) => size !== 'quiet' && pod.cpuSign);
    joinGlyphs(root, 'cpu-sign', marked, drawSign);
  },
};

function drawSign(g: SVGGElement, glyph: PodGlyph): void {
  const {
    box,
    pod: { cpuSign = '' },
  } = glyph;
  const wholeWidth = SIDE + textWidth(cpuSign) + 6;
  // Between smaller capsules, the words could belong to either. The visitors' rate is on the right.
  const hasText = glyph.size === 'large' && wholeWidth < box.width;
  const width = hasText ? wholeWidth : SIDE;
  const [x, y] = hasText ? [0, -7] : [-7, (box.height - SIDE) / 2];
  setAttrs(g, { transform: `translate(${round(box.x + x)},${round(box.y + y)})` });
  setAttrs(childOf(g, 'rect', 'sign'), { width: round(width), height: SIDE, rx: 4 });
  setAttrs(childOf(g, 'path', 'hourglass'), { d: HOURGLASS });
  const label = childOf(g, 'text', 'text');
  setAttrs(label, { x: SIDE, y: 10.5 });
  setText(label, hasText ? cpuSign : '');
}
