/** Draws countdown rings for waits with a known end: back-off, grace period, image pull. */
import type { Wait } from '../../worker/protocol.ts';
import { partOf, type PodGlyph, type PodPart } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { RING_WIDTH } from '../pod-face.ts';
import { textWidth } from '../text.ts';

/** Returns the wait that a Pod's ring shows: its grace period, or else a container's wait. */
const waitOf = ({ pod }: PodGlyph): Wait | undefined =>
  pod.grace ?? pod.containers.find((each) => each.wait !== undefined)?.wait;

/** Returns the width of the ring beside a Pod's status, or 0 if it has no wait or no room. */
export function ringWidthOf(glyph: PodGlyph): number {
  const status = partOf(glyph, 'status');
  if (status === undefined || waitOf(glyph) === undefined) return 0;
  const width = RING_WIDTH[glyph.size === 'large' ? 'large' : 'medium'];
  return textWidth(status.text) + width <= status.width ? width : 0;
}

export const rings: Layer = {
  name: 'rings',
  draw(root, frame) {
    const waiting = frame.pods.filter((glyph) => ringWidthOf(glyph) > 0);
    joinGlyphs(root, 'ring', waiting, drawRing);
  },
};

/** Returns the ring's transform, which puts it beside the text. */
function placeOf(glyph: PodGlyph, radius: number): string {
  const { x, y, width } = partOf(glyph, 'status') as PodPart;
  return `translate(${round(glyph.box.x + x + width - radius)},${round(glyph.box.y + y)})`;
}

function drawRing(g: SVGGElement, glyph: PodGlyph): void {
  const { size, pod } = glyph;
  const wait = waitOf(glyph) as Wait;
  const radius = size === 'large' ? 10 : 5;
  if (g.getAttribute('data-radius') !== `${radius}`) g.replaceChildren();
  setAttrs(g, {
    transform: placeOf(glyph, radius),
    'data-look': pod.look,
    'data-since': wait.since,
    'data-until': wait.until,
    'data-radius': radius,
  });
  setAttrs(childOf(g, 'circle', 'track'), { r: radius });
  setAttrs(childOf(g, 'circle', 'left'), { r: radius, transform: 'rotate(-90)' });
  if (size === 'large') setAttrs(childOf(g, 'text', 'seconds'), { y: 4 });
}

/** Updates the rings for the time `now`. Writes to the DOM only when a ring moves by a pixel. */
export function updateRings(root: Element, now: number): void {
  for (const g of root.querySelectorAll('g.ring')) {
    const since = Number(g.getAttribute('data-since'));
    const until = Number(g.getAttribute('data-until'));
    const circumference = 2 * Math.PI * Number(g.getAttribute('data-radius'));
    const share = Math.min(1, Math.max(0, (until - now) / Math.max(1, until - since)));
    const arc = childOf(g, 'circle', 'left');
    setAttrs(arc, {
      'stroke-dasharray': `${Math.ceil(circumference * share)} ${round(circumference)}`,
    });
    const seconds = g.querySelector('text.seconds');
    if (seconds !== null) setText(seconds, secondsLeft(until - now));
  }
}

const secondsLeft = (left: number): string => {
  if (left <= 0) return '';
  return left < 100_000 ? `${Math.ceil(left / 1000)}` : `${Math.ceil(left / 60_000)}m`;
};
