/** Moves a dot along the hops of a request that has just ended. The compositor animates it, without script. */
import { type Box, routeOf } from '../../../scene/geometry.ts';
import { clearStretches, pointAt, stopsOf } from '../../../scene/traffic/clearance.ts';
import type { Hop } from '../../../scene/traffic/flows.ts';
import type { FlowPicture } from '../../../scene/traffic/pictures.ts';

/** The real ms that one hop takes. */
const HOP_MS = 550;
const MAX_DOTS = 12;
const RADIUS = 4.5;

export function sendDots(
  host: HTMLElement,
  hops: readonly Hop[],
  picture: FlowPicture,
  labels: readonly Box[],
): void {
  if (host.childElementCount >= MAX_DOTS) return;
  for (const { from, to, depth, isFailed } of hops.slice(0, MAX_DOTS)) {
    const route = routeOf(picture.lineBetween(from, to) ?? []);
    const length = route.lengths.at(-1) ?? 0;
    if (length === 0) continue;
    const dot = host.appendChild(document.createElement('i'));
    dot.toggleAttribute('data-failed', isFailed);
    const keyframe = (distance: number, opacity: number): Keyframe => {
      const { x, y } = pointAt(route, distance);
      return {
        transform: `translate(${x}px,${y}px)`,
        opacity,
        offset: Math.min(1, distance / length),
      };
    };
    const keyframes = clearStretches(route, labels, RADIUS).flatMap((stretch) => [
      keyframe(stretch[0], 0),
      ...stopsOf(route, stretch).map((distance) => keyframe(distance, 1)),
      keyframe(stretch[1], 0),
    ]);
    dot.animate(keyframes, { duration: HOP_MS, delay: depth * HOP_MS }).onfinish = () =>
      dot.remove();
  }
}
