/** Draws the inside of a Pod's capsule: an anchor for the pause process, a square per container. */
import type { ContainerView } from '../../worker/protocol.ts';
import type { PodGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { SANS_11, PROBLEM_SEVERITY, severityOf, truncateMiddle } from '../text.ts';
import { WIDE, waitOf } from './rings.ts';

export const containers: Layer = {
  name: 'containers',
  draw(root, frame) {
    joinGlyphs(root, 'inner', frame.pods.filter(showsContainers), drawInner);
  },
};

/** Whether a capsule shows its containers. A medium one has no room beside a ring or an error. */
export const showsContainers = (glyph: PodGlyph): boolean =>
  glyph.size === 'large' ||
  (glyph.size === 'medium' &&
    glyph.box.width > WIDE &&
    waitOf(glyph) === undefined &&
    severityOf(glyph.pod.look) < PROBLEM_SEVERITY);

const ANCHOR =
  'M0-5.2a1.7 1.7 0 1 1-.01 0M0-1.8V5.4M-3.2.2H3.2M-5 2.2C-4.6 4.4-2.4 5.6 0 5.6S4.6 4.4 5 2.2';

function drawInner(g: SVGGElement, { box, size, pod }: PodGlyph): void {
  const isLarge = size === 'large';
  if (g.getAttribute('data-size') !== size) g.replaceChildren();
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-size': size,
    'data-look': pod.look,
  });
  const y = isLarge ? 32.5 : 26;
  const anchor = childOf(g, 'path', 'anchor');
  const hasAnchor = pod.pausePid !== undefined;
  setAttrs(anchor, {
    d: ANCHOR,
    transform: `translate(${isLarge ? 24 : round(box.width - 17)},${isLarge ? y : 26})`,
    'data-state': hasAnchor ? 'holding' : 'none',
  });
  const shown = pod.containers.filter((each) => !each.isInit || each.look !== 'succeeded');
  g.querySelectorAll('g.container').forEach((drawn, index) => {
    if (index >= shown.length) drawn.remove();
  });
  const step = isLarge
    ? shown.length > 1
      ? Math.min(70, (box.width - 60) / shown.length)
      : 0
    : 12;
  shown.forEach((container, index) => {
    const x = isLarge ? 36 + index * step : box.width - 37 - index * step;
    drawContainer(containerAt(g, index), container, {
      x,
      y: y - (isLarge ? 6 : 4.5),
      room: isLarge ? (step || box.width - 60) - 18 : 0,
      isInit: container.isInit,
    });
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
  place: { x: number; y: number; room: number; isInit: boolean },
): void {
  setAttrs(g, {
    transform: `translate(${round(place.x)},${round(place.y)})`,
    'data-look': container.look,
    'data-init': place.isInit ? 'yes' : undefined,
  });
  const side = place.room > 0 ? 12 : 9;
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
  const again = container.restarts > 0 ? ` ↻${container.restarts}` : '';
  const room = place.room - again.length * SANS_11;
  setText(name, place.room > 20 ? `${truncateMiddle(container.name, room, SANS_11)}${again}` : '');
}
