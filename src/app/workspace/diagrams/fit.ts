/** Chooses the font size at which a drawing fills its pane. Drawings are sized in em. */

/** The size of `.small` and `.mono` text, relative to the drawing's. */
const SMALL = 0.92;
/** In pixels. At this size, small text has 11 px. */
const MIN_SIZE = 12;
/** In em. A pane that is larger than this in both directions gets larger text. */
const FULL = { width: 66, height: 20 };

/**
 * Gives a drawing the largest font size at which it fits its pane, or else the smallest legible one.
 * If no size fits, it tries again with `data-compact`, which selects a drawing's denser layout.
 * @param canScroll false for an audience, for whom a whole drawing matters more than `--letter`.
 */
export function fitDrawing(drawing: HTMLElement, pane: HTMLElement, canScroll: boolean): void {
  const { offsetWidth: width, offsetHeight: height } = pane;
  const letter = parseFloat(getComputedStyle(pane).getPropertyValue('--letter')) || 0;
  const legible = Math.max(MIN_SIZE, letter / SMALL);
  const smallest = canScroll ? legible : MIN_SIZE;
  const roomy = Math.floor(Math.min(width / FULL.width, height / FULL.height));
  const largest = Math.max(legible + 1, roomy);
  for (const isCompact of [false, true]) {
    drawing.toggleAttribute('data-compact', isCompact);
    const last = isCompact ? smallest : legible;
    for (let step = largest; step > last - 1; step--) {
      const size = Math.max(last, step);
      drawing.style.fontSize = `${size}px`;
      drawing.style.setProperty('--small', `${SMALL * size}px`);
      if (drawing.offsetHeight <= height && drawing.scrollWidth <= width) return;
    }
  }
}
