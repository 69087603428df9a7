/** Draws the control plane's components and every machine's daemons. */
import type { ComponentGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';

export const components: Layer = {
  name: 'components',
  draw: (root, frame) => joinGlyphs(root, 'component', frame.components, drawComponent),
};

const RADIUS = { hub: 14, store: 6, plain: 10, pill: 10 };

function drawComponent(g: SVGGElement, { box, shape, label, component }: ComponentGlyph): void {
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-shape': shape,
    'data-state': component.isRunning ? (component.isHeld ? 'held' : 'running') : 'stopped',
  });
  const [width, height, rx] = [round(box.width), round(box.height), RADIUS[shape]];
  setAttrs(childOf(g, 'rect', 'body'), { width, height, rx });
  setAttrs(childOf(g, 'circle', 'dot'), {
    cx: width / 2,
    cy: height / 2,
    r: label === '' ? 2.5 : 0,
  });
  // A pause sign on the upper right corner.
  const sign = childOf(g, 'path', 'held');
  setAttrs(sign, { d: component.isHeld ? `M${width - 9} -5v10m5 0v-10` : '' });
  const text = childOf(g, 'text', 'label');
  setAttrs(text, { x: round(width / 2), y: round(height / 2 + 4) });
  setText(text, label);
}
