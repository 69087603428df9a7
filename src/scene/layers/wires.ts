/**
 * Draws the network cables: a trunk under the machines and a cable to each. A cut one has a gap.
 */
import type { WireGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setAttrs } from '../layer.ts';

export const wires: Layer = {
  name: 'wires',
  draw: (root, frame) => joinGlyphs(root, 'wire', frame.wires, drawWire),
};

function drawWire(g: SVGGElement, wire: WireGlyph): void {
  setAttrs(g, {
    'data-cut': wire.cut === undefined ? 'no' : 'yes',
    'data-power': wire.isOff ? 'off' : 'on',
  });
  const [from, to] = [wire.points[0], wire.points.at(-1)];
  if (from === undefined || to === undefined) return;
  const whole = `M${round(from.x)} ${round(from.y)}L${round(to.x)} ${round(to.y)}`;
  const { cut } = wire;
  // A bar's cable runs up to the trunk.
  const half = Math.max(-4, Math.min(4, (to.y - from.y) / 2));
  const torn =
    cut &&
    `M${round(from.x)} ${round(from.y)}V${round(cut.y - half)}` +
      `M${round(to.x)} ${round(cut.y + half)}V${round(to.y)}`;
  setAttrs(childOf(g, 'path', 'cable'), { d: torn ?? whole });
  const ends = childOf(g, 'path', 'ends');
  const frayed =
    cut &&
    `M${round(cut.x - 5)} ${round(cut.y - 2)}l5-2l5 2` +
      `M${round(cut.x - 5)} ${round(cut.y + 2)}l5 2l5-2`;
  setAttrs(ends, { d: frayed });
  if (wire.key.startsWith('drop/'))
    setAttrs(childOf(g, 'circle', 'plug'), { cx: round(from.x), cy: round(from.y), r: 3.5 });
}
