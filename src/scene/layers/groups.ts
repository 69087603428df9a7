/** Draws a Pod group's title, count and problems. Its dots are on the canvas. */
import type { GroupGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { MONO_11, SANS_11, truncateMiddle } from '../text.ts';

export const groups: Layer = {
  name: 'groups',
  draw: (root, frame) => joinGlyphs(root, 'group', frame.groups, drawGroup),
};

function drawGroup(g: SVGGElement, glyph: GroupGlyph): void {
  const { box } = glyph;
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-look': glyph.worst,
  });
  setAttrs(childOf(g, 'rect', 'body'), {
    width: round(box.width),
    height: round(box.height),
    rx: 12,
  });
  const count = childOf(g, 'text', 'count');
  setAttrs(count, { x: round(box.width - 12), y: 17 });
  setText(count, `${glyph.count} ${glyph.count === 1 ? 'Pod' : 'Pods'}`);
  const name = childOf(g, 'text', 'name');
  setAttrs(name, { x: 12, y: 17 });
  setText(name, truncateMiddle(glyph.title, box.width - 88, MONO_11));
  const trouble = childOf(g, 'text', 'trouble');
  setAttrs(trouble, { x: 12, y: 31 });
  setText(trouble, truncateMiddle(glyph.trouble, box.width - 24, SANS_11));
}
