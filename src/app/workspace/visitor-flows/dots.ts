/** Moves a dot along the hops of a request that has just ended. The compositor animates it, without script. */
import { routeOf } from '../../../scene/geometry.ts';
import type { Hop } from '../../../scene/traffic/flows.ts';
import type { FlowPicture } from '../../../scene/traffic/pictures.ts';

/** The real ms that one hop takes. */
const HOP_MS = 550;
const MAX_DOTS = 12;

export function sendDots(host: HTMLElement, hops: readonly Hop[], picture: FlowPicture): void {
  if (host.childElementCount >= MAX_DOTS) return;
  for (const { from, to, depth, isFailed } of hops.slice(0, MAX_DOTS)) {
    const { points, lengths } = routeOf(picture.lineBetween(from, to) ?? []);
    const length = lengths.at(-1) ?? 0;
    if (length === 0) continue;
    const dot = host.appendChild(document.createElement('i'));
    dot.toggleAttribute('data-failed', isFailed);
    const keyframes = points.map(({ x, y }, index) => ({
      transform: `translate(${x}px,${y}px)`,
      opacity: 1,
      offset: (lengths[index] ?? 0) / length,
    }));
    dot.animate(keyframes, { duration: HOP_MS, delay: depth * HOP_MS }).onfinish = () =>
      dot.remove();
  }
}
