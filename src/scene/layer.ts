/** A layer: one D3 join that redraws only the glyphs that changed since the last frame. */
import type { BaseType, Selection } from 'd3-selection';
import type { Frame } from './frame.ts';

export type LayerRoot = Selection<SVGGElement, unknown, BaseType, unknown>;

export interface Layer {
  readonly name: string;
  draw(root: LayerRoot, frame: Frame): void;
}

interface DrawnElement {
  __drawn?: Readonly<Record<string, unknown>>;
}

/** Whether a glyph differs from the one that its element was last drawn from. */
function hasChanged(element: Element, glyph: object): boolean {
  const { __drawn: last } = element as DrawnElement;
  return last === undefined || !isSame(last, glyph as Readonly<Record<string, unknown>>, 3);
}

/** This frame's drawing budget in real ms, when it started, and whether it has run out. */
let budgetMs = Infinity;
let since: number | undefined;
let isBehind = false;

/**
 * Calls `draw` with a budget of about `ms` real ms, to keep frames short when hundreds of glyphs
 * change. Glyphs that miss the budget are drawn in the next frame. Returns whether all were drawn.
 */
export function drawWithBudget(ms: number, draw: () => void): boolean {
  budgetMs = ms;
  since = undefined;
  isBehind = false;
  draw();
  budgetMs = Infinity;
  return !isBehind;
}

/** Whether this frame's budget has run out. */
export const isOverBudget = (): boolean => isBehind;

function drawIfChanged<G extends object>(
  element: SVGGElement,
  glyph: G,
  draw: (element: SVGGElement, glyph: G) => void,
): void {
  if (isBehind || !hasChanged(element, glyph)) return;
  // The budget starts at the first glyph, so even a slow computer draws at least one.
  since ??= performance.now();
  isBehind = performance.now() - since > budgetMs;
  if (isBehind) return;
  draw(element, glyph);
  (element as DrawnElement).__drawn = glyph as Readonly<Record<string, unknown>>;
}

function isSame(
  a: Readonly<Record<string, unknown>>,
  b: Readonly<Record<string, unknown>>,
  depth: number,
): boolean {
  const keys = Object.keys(b);
  if (keys.length !== Object.keys(a).length) return false;
  return keys.every((key) => {
    const [x, y] = [a[key], b[key]];
    if (x === y) return true;
    if (depth === 0 || typeof x !== 'object' || typeof y !== 'object') return false;
    if (x === null || y === null) return false;
    return isSame(x as Record<string, unknown>, y as Record<string, unknown>, depth - 1);
  });
}

export interface Keyed {
  readonly key: string;
}

const SVG = 'http://www.w3.org/2000/svg';

/** Returns the SVG child with this class, creating it on first use. */
export function childOf(parent: Element, tag: string, name: string): SVGElement {
  for (let child = parent.firstElementChild; child !== null; child = child.nextElementSibling) {
    if (child.getAttribute('class') === name) return child as SVGElement;
  }
  const made = document.createElementNS(SVG, tag) as SVGElement;
  made.setAttribute('class', name);
  parent.append(made);
  return made;
}

/** Sets the attributes that differ. A value of `undefined` removes the attribute. */
export function setAttrs(
  element: Element,
  values: Record<string, string | number | undefined>,
): void {
  for (const [name, value] of Object.entries(values)) {
    if (value === undefined) element.removeAttribute(name);
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, `${value}`);
  }
}

export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** Joins glyphs to SVG groups by key, in a stable order, and draws those that changed. */
export function joinGlyphs<G extends Keyed>(
  root: LayerRoot,
  name: string,
  glyphs: readonly G[],
  draw: (element: SVGGElement, glyph: G) => void,
): void {
  // Most layers are empty.
  if (glyphs.length === 0 && !root.node()?.firstChild) return;
  root
    .selectChildren<SVGGElement, G>(`g.${name}`)
    .data(glyphs, (glyph) => glyph.key)
    .join((enter) =>
      enter
        .append('g')
        .attr('class', name)
        .attr('data-key', (glyph) => glyph.key),
    )
    .order()
    .each(function drawOne(glyph) {
      drawIfChanged(this, glyph, draw);
    });
}
