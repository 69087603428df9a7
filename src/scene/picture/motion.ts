/** The movements of a picture that a style sheet cannot describe. */
import { select } from 'd3-selection';
import type { Shape } from '../../lib/picture/shapes.ts';

/** Real ms. */
const FADE_MS = 250;
const LINK_MS = 450;
const PATH_MS = 1_200;

export function fadeIn(element: Element): void {
  element.animate([{ opacity: 0, offset: 0 }], FADE_MS);
}

/** Removes an element after it has faded. It stops being a shape at once. */
export function fadeOut(element: Element): void {
  select(element).attr('data-shape', null).attr('data-owner', null);
  const remove = (): void => element.remove();
  element
    .animate({ opacity: 0 }, { duration: FADE_MS, fill: 'forwards' })
    .finished.then(remove, remove);
}

/** Draws the paths of these moments from start to end, one link after another. */
export function tracePaths(svg: SVGSVGElement, moments: readonly string[]): void {
  const paths = select(svg).selectAll<SVGGElement, Shape>('.style-path[data-shape]');
  const links = moments.flatMap((moment) =>
    paths
      .filter(({ addedIn, part }) => (addedIn ?? part?.badge ?? part?.belongsTo) === moment)
      .nodes(),
  );
  const duration = Math.min(LINK_MS, PATH_MS / links.length);
  for (const [index, link] of links.entries()) {
    const [line, head] = link.children;
    const timing = {
      duration,
      delay: index * duration,
      fill: 'backwards',
      id: 'trace-path',
    } as const;
    // A path's length is 1.
    line?.animate({ strokeDasharray: ['1 2', '1 2'], strokeDashoffset: [1.01, 0] }, timing);
    head?.animate({ opacity: [0, 1] }, { ...timing, easing: 'step-end' });
  }
}
