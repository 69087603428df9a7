/** Draws an outline around the hovered, selected or keyboard-focused glyph. */
import type { FocusGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setAttrs } from '../layer.ts';

export const focus: Layer = {
  name: 'focus',
  draw: (root, frame) => joinGlyphs(root, 'focus', frame.focus, drawFocus),
};

function drawFocus(g: SVGGElement, { key, box, radius }: FocusGlyph): void {
  setAttrs(g, { 'data-kind': key });
  const out = key === 'hovered' ? 2 : 4;
  setAttrs(childOf(g, 'rect', 'ring'), {
    x: round(box.x - out),
    y: round(box.y - out),
    width: round(box.width + 2 * out),
    height: round(box.height + 2 * out),
    rx: round(radius + out),
  });
}
