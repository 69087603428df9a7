/** Draws short texts that belong to no glyph: expand buttons and counts of hidden items. */
import type { NoteGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';

export const notes: Layer = {
  name: 'notes',
  draw: (root, frame) => joinGlyphs(root, 'note', frame.notes, drawNote),
};

function drawNote(g: SVGGElement, { at, folds, isOpen, size, text }: NoteGlyph): void {
  setAttrs(g, { transform: `translate(${round(at.x)},${round(at.y)})`, 'data-folds': folds });
  if (folds !== undefined) {
    setAttrs(childOf(g, 'rect', 'touch'), { x: -8, y: -17, width: 24, height: 24, rx: 6 });
  }
  const element = childOf(g, 'text', size === undefined ? 'text' : 'text said');
  setAttrs(element, { style: size === undefined ? undefined : `font-size:${round(size)}px` });
  setText(element, isOpen === true ? '▾' : text || '▸');
}
