/** Draws relation lines: with rounded corners along a route, or as a curve between neighbours. */
import type { LineGlyph } from '../frame.ts';
import { type Point, round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setAttrs } from '../layer.ts';

const layerOf = (name: string, kind: LineGlyph['kind']): Layer => ({
  name,
  draw(root, frame) {
    joinGlyphs(
      root,
      kind,
      frame.lines.filter((line) => line.kind === kind),
      drawLine,
    );
  },
});

export const selectors = layerOf('selectors', 'selects');
export const ownerLines = layerOf('owner-lines', 'owns');
export const controlPlaneLinks = layerOf('control-plane-links', 'watches');

function drawLine(g: SVGGElement, line: LineGlyph): void {
  setAttrs(g, {
    'data-tense': line.isTense ? 'yes' : 'no',
    'data-hue': line.hue,
    'data-look': line.look,
    'data-lit': line.isLit === true ? 'yes' : undefined,
  });
  const { to, points } = line;
  setAttrs(childOf(g, 'path', 'line'), {
    d: points ? roundedPath(points) : curvedPath(line),
    'stroke-width': line.weight,
  });
  if (line.kind !== 'watches')
    setAttrs(childOf(g, 'circle', 'hook'), { cx: round(to.x), cy: round(to.y), r: points ? 3 : 0 });
}

const at = (x: number, y: number): string => `${round(x)} ${round(y)}`;

/** Returns a curve. An owner's is straight while desired and actual state differ. */
function curvedPath({ from, to, kind, isTense }: LineGlyph): string {
  const isStraight = isTense && kind === 'owns';
  const reach = (to.y - from.y) * (isStraight ? 0.15 : 0.55);
  const lean = isStraight ? (to.x - from.x) * 0.15 : 0;
  return `M${at(from.x, from.y)}C${at(from.x + lean, from.y + reach)} ${at(to.x - lean, to.y - reach)} ${at(to.x, to.y)}`;
}

const RADIUS = 7;

function roundedPath(points: readonly Point[]): string {
  const pieces = points.map(({ x, y }, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (before === undefined || after === undefined) return at(x, y);
    const towards = (other: Point): string => {
      const share = Math.min(0.5, RADIUS / Math.hypot(other.x - x, other.y - y));
      return at(x + (other.x - x) * share, y + (other.y - y) * share);
    };
    return `${towards(before)}Q${at(x, y)} ${towards(after)}`;
  });
  return `M${pieces.join('L')}`;
}
