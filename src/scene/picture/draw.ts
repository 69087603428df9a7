/** Draws a picture's shapes with D3. Shapes are joined by id, so the style sheet animates their changes. */
import { select, type Selection } from 'd3-selection';
import { afterReplay, type Frame } from '../../lib/picture/picture.ts';
import { dotPitch, type PictureLayout, type Shape } from '../../lib/picture/shapes.ts';
import { fonts, type Size } from '../../lib/picture/text-size.ts';
import { pairColours } from './pair-colours.ts';
import { fadeIn, fadeOut } from './motion.ts';

export interface Highlights {
  /** During a replay: the ids of the moments that are still to come. */
  readonly later?: ReadonlySet<string>;
  /** The ids of the shapes that are pointed at, and of those that are selected or cued. */
  readonly highlighted?: ReadonlySet<string>;
  readonly selected?: ReadonlySet<string>;
}

export interface DrawOptions extends Highlights {
  /** The images in the visitors' chart. */
  readonly versions?: readonly string[];
  /** Whether shapes move, enter and leave gradually. */
  readonly isAnimated?: boolean;
}

type Element = Selection<SVGGElement, unknown, null, undefined>;

const radii: Readonly<Record<Frame, number>> = {
  pod: 22,
  card: 8,
  machine: 10,
  area: 16,
  virtual: 24,
  outline: 22,
};

/** A group without a frame is drawn only if something can point at it. */
const isDrawn = ({ type, part }: Shape): boolean =>
  type !== 'group' || (part.frame ?? part.key ?? part.names ?? part.field) !== undefined;

export const radiusOf = (shape: Shape): number =>
  shape.type === 'group' ? radii[shape.part.frame ?? 'card'] : 5;

/** Returns the position of a picture's corner, which centres it in its room. */
export const originOf = (
  { width, height, scale }: PictureLayout,
  room: Size,
): { x: number; y: number } => ({
  x: Math.max(0, Math.round((room.width - width * scale) / 2)),
  y: Math.max(0, Math.round((room.height - height * scale) / 2)),
});

export function drawPicture(
  svg: SVGSVGElement,
  layout: PictureLayout,
  room: Size,
  options: DrawOptions = {},
): void {
  const { scale } = layout;
  const { isAnimated = false } = options;
  const origin = originOf(layout, room);
  const colours = pairColours(layout.shapes, options.versions);
  // New elements have no transitions.
  if (!isAnimated) svg.replaceChildren();
  select(svg)
    .classed('subject-picture', true)
    .attr('width', layout.fits ? room.width : origin.x + layout.width * scale)
    .attr('height', layout.fits ? room.height : origin.y + layout.height * scale)
    .selectChildren('g')
    .data([layout])
    .join('g')
    .style('transform', `translate(${origin.x}px, ${origin.y}px) scale(${scale})`)
    .selectChildren<SVGGElement, Shape>('[data-shape]')
    .data(layout.shapes.filter(isDrawn), ({ type, id }) => `${type} ${id}`)
    .join(
      (enter) => enter.append('g').call((added) => isAnimated && added.nodes().forEach(fadeIn)),
      undefined,
      (exit) => exit.nodes().forEach(fadeOut),
    )
    .attr('class', (shape) => classesOf(shape, options))
    .style('--pair', ({ id }) => colours.get(id) ?? null)
    .attr('data-shape', ({ id }) => id)
    .attr('data-owner', ({ owner }) => owner ?? null)
    .style('transform', ({ type, x, y }) => (type === 'link' ? null : `translate(${x}px, ${y}px)`))
    .each((shape, index, nodes) => drawShape(select(nodes[index] as SVGGElement), shape));
}

/** Changes the highlights of a drawn picture. */
export function highlightShapes(svg: SVGSVGElement, highlights: Highlights): void {
  select(svg)
    .selectAll<SVGGElement, Shape>('[data-shape]')
    .attr('class', (shape) => classesOf(shape, highlights));
}

function classesOf(shape: Shape, { later, highlighted, selected }: Highlights): string {
  const { type, part, id, addedIn, removedIn } = shape;
  const isLater = (moment: string | undefined): boolean =>
    later !== undefined && (moment === afterReplay ? later.size > 0 : later.has(moment ?? ''));
  return [
    `is-${type}`,
    type === 'group' && `frame-${part.frame ?? 'none'}`,
    (type === 'text' || type === 'link') && `style-${part.style}`,
    type === 'figure' && `figure-${shape.figure}`,
    type === 'link' && part.isBroken && 'is-broken',
    part?.tone && `tone-${part.tone}`,
    isLater(addedIn) && 'is-later',
    isLater(addedIn) && part?.missingIn && !isLater(part.missingIn) && 'is-missing',
    removedIn && !isLater(removedIn) && (part?.removedIn ? 'is-removed' : 'in-removed'),
    selected?.has(id) && 'is-selected',
    highlighted?.has(id) && 'is-highlighted',
  ]
    .filter(Boolean)
    .join(' ');
}

function drawShape(element: Element, shape: Shape): void {
  const { width, height } = shape;
  const children = <Datum>(tag: string, data: readonly Datum[]) =>
    element.selectChildren(tag).data(data).join(tag);
  const rectangles = (radius: number, widths = [width]) =>
    children('rect', widths)
      .attr('width', (each) => each)
      .attr('height', height)
      .attr('rx', Math.min(radius, height / 2));
  const label = (text: string) =>
    children('text', [text])
      .attr('x', width / 2)
      .attr('y', height / 2)
      .text(text);
  switch (shape.type) {
    case 'group':
      rectangles(radiusOf(shape));
      return;
    case 'text': {
      const { style } = shape.part;
      rectangles(radiusOf(shape));
      label(shape.text)
        .attr('font-size', fonts[style].size)
        .classed('is-mono', fonts[style].isMono);
      return;
    }
    case 'badge':
      rectangles(height);
      label(String(shape.number));
      return;
    case 'meter':
      rectangles(height, [width, width * Math.min(1, Math.max(0, shape.part.share))]);
      return;
    case 'dots':
      children('circle', Array.from({ length: Math.min(shape.part.count, shape.part.places) }))
        .attr('cx', (_, index) => (index + 0.5) * dotPitch)
        .attr('cy', height / 2)
        .attr('r', 5);
      return;
    case 'times':
      rectangles(0);
      return;
    case 'figure':
      children('path', [shape.path]).attr('d', shape.path);
      return;
    case 'link':
      children('path', [shape.line, shape.head])
        .attr('d', (path) => path)
        .attr('pathLength', shape.part.style === 'path' ? 1 : null);
  }
}
