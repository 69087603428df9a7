/** Owner lines and selector lines: straight where wanted and actual differ, else they hang. */
import type { LineGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { join, part, set } from '../layer.ts';

const layerOf = (name: string, kind: LineGlyph['kind']): Layer => ({
  name,
  draw(root, frame) {
    join(
      root,
      kind,
      frame.lines.filter((line) => line.kind === kind),
      drawLine,
    );
  },
});

export const selectors = layerOf('selectors', 'selects');
export const ownerLines = layerOf('owner-lines', 'owns');
export const uses = layerOf('uses', 'uses');
export const controlPlaneLinks = layerOf('control-plane-links', 'watches');

function drawLine(g: SVGGElement, line: LineGlyph): void {
  set(g, {
    'data-tense': line.isTense ? 'yes' : 'no',
    'data-hue': line.hue,
    'data-look': line.look,
    'data-lit': line.isLit === true ? 'yes' : undefined,
  });
  const { from, to, past, sag } = line;
  const end = past ?? to;
  const reach = (end.y - from.y) * (line.isTense && line.kind === 'owns' ? 0.15 : 0.55);
  const lean = line.isTense && line.kind === 'owns' ? (end.x - from.x) * 0.15 : 0;
  set(part(g, 'path', 'line'), {
    d:
      `M${round(from.x)} ${round(from.y)}C${round(from.x + lean)} ${round(from.y + (sag ?? reach))} ` +
      `${round(end.x - lean)} ${round(end.y + (sag ?? -reach))} ${round(end.x)} ${round(end.y)}` +
      (past === undefined
        ? ''
        : `V${round(to.y - 8)}Q${round(past.x)} ${round(to.y)} ${round(to.x)} ${round(to.y)}`),
    'stroke-width': line.weight,
  });
  if (line.kind === 'selects')
    set(part(g, 'circle', 'hook'), { cx: round(to.x), cy: round(to.y), r: 2.6 });
}
