/** Draws the inside of a Pod's capsule: an anchor for the pause process, a square per container. */
import type { ContainerView } from '../../worker/protocol.ts';
import { partOf, type PodGlyph, type PodPart } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { containerText, shownContainers } from '../pod-face.ts';
import { textWidth } from '../text.ts';

export const containers: Layer = {
  name: 'containers',
  draw(root, frame) {
    joinGlyphs(
      root,
      'inner',
      frame.pods.filter((glyph) => partOf(glyph, 'containers')),
      drawInner,
    );
  },
};

const ANCHOR =
  'M0-5.2a1.7 1.7 0 1 1-.01 0M0-1.8V5.4M-3.2.2H3.2M-5 2.2C-4.6 4.4-2.4 5.6 0 5.6S4.6 4.4 5 2.2';

function drawInner(g: SVGGElement, glyph: PodGlyph): void {
  const { box, size, pod } = glyph;
  const isLarge = size === 'large';
  if (g.getAttribute('data-size') !== size) g.replaceChildren();
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-size': size,
    'data-look': pod.look,
    'data-versioned': pod.versionColour && '',
  });
  const { x: left, y } = partOf(glyph, 'containers') as PodPart;
  const anchor = childOf(g, 'path', 'anchor');
  const hasAnchor = pod.pausePid !== undefined;
  setAttrs(anchor, {
    d: ANCHOR,
    transform: `translate(${round(left + 6)},${round(y)})`,
    'data-state': hasAnchor ? 'holding' : 'none',
  });
  const shown = shownContainers(pod);
  g.querySelectorAll('g.container').forEach((drawn, index) => {
    if (index >= shown.length) drawn.remove();
  });
  let x = left + 16;
  shown.forEach((container, index) => {
    const text = isLarge ? containerText(container) : '';
    drawContainer(containerAt(g, index), container, { x, y: y - (isLarge ? 6 : 4.5), text });
    x += isLarge ? 22 + textWidth(text) : 12;
  });
}

function containerAt(g: SVGGElement, index: number): Element {
  const known = g.querySelectorAll('g.container')[index];
  if (known !== undefined) return known;
  const made = document.createElementNS(g.namespaceURI, 'g');
  made.setAttribute('class', 'container');
  g.append(made);
  return made;
}

function drawContainer(
  g: Element,
  container: ContainerView,
  place: { x: number; y: number; text: string },
): void {
  setAttrs(g, {
    transform: `translate(${round(place.x)},${round(place.y)})`,
    'data-look': container.look,
    'data-init': container.isInit ? 'yes' : undefined,
  });
  const side = place.text === '' ? 9 : 12;
  setAttrs(childOf(g, 'rect', 'outline'), { width: side, height: side, rx: 3.5 });
  setAttrs(childOf(g, 'rect', 'core'), {
    x: side / 2 - 2.5,
    y: side / 2 - 2.5,
    width: 5,
    height: 5,
    rx: 1.6,
  });
  const name = childOf(g, 'text', 'name');
  setAttrs(name, { x: 17, y: 10 });
  setText(name, place.text);
}
