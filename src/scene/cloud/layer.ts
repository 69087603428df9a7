/** Draws the zones, the machines that are on their way, and the disks. */
import type { DiskGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import { childOf, joinGlyphs, type Layer, setAttrs, setText } from '../layer.ts';
import { drawFigure } from '../overlay/layer.ts';
import './cloud.css';

export const cloudLayer: Layer = {
  name: 'cloud',
  draw(root, { cloud }) {
    joinGlyphs(root, 'cloud-part', cloud?.figures ?? [], drawFigure);
    joinGlyphs(root, 'disk', cloud?.disks ?? [], drawDisk);
  },
};

/** A cylinder, the usual sign of a disk. */
const ICON = 'M5 5.5a5 2 0 0 0 10 0a5 2 0 0 0-10 0v7a5 2 0 0 0 10 0v-7';

function drawDisk(g: SVGGElement, { box, text, state }: DiskGlyph): void {
  setAttrs(g, { transform: `translate(${round(box.x)},${round(box.y)})`, 'data-state': state });
  setAttrs(childOf(g, 'rect', 'body'), { width: round(box.width), height: box.height, rx: 5 });
  setAttrs(childOf(g, 'path', 'icon'), { d: ICON });
  const label = childOf(g, 'text', 'label');
  setAttrs(label, { x: 20, y: 13 });
  setText(label, text);
}
