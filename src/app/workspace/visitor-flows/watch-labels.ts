/** Measures the texts that a view has drawn, whichever layer drew them. */
import type { Box } from '../../../scene/geometry.ts';

/** The least real ms between two measurements. */
const MEASURE_MS = 150;
/** The shares of a line's height that are empty above and below its letters. */
const LEADING = { top: 0.12, bottom: 0.06 };

/** Returns a text's box. It reads the transforms' attributes, so a moving text counts where it will stop. */
function boxOf(text: SVGTextElement, root: Element): Box {
  let { x, y, width, height } = text.getBBox();
  for (let at: Element | null = text; at && at !== root; at = at.parentElement) {
    const list = (at as SVGGraphicsElement).transform.baseVal;
    for (let index = list.numberOfItems - 1; index >= 0; index -= 1) {
      const { a, d, e, f } = list.getItem(index).matrix;
      [x, y, width, height] = [a * x + e, d * y + f, a * width, d * height];
    }
  }
  const { top, bottom } = LEADING;
  return { x, y: y + top * height, width, height: (1 - top - bottom) * height };
}

/** Reports the boxes of a group's texts, in its coordinates, when they change. Returns a function that stops it. */
export function watchLabels(root: Element, report: (labels: Box[]) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let measuredAt = -Infinity;
  let reported = '';
  function measure(): void {
    [timer, measuredAt] = [undefined, performance.now()];
    const labels = [...root.querySelectorAll<SVGTextElement>('text:not(:empty)')]
      .map((text) => boxOf(text, root))
      .filter(({ width }) => width > 0);
    const signature = JSON.stringify(labels);
    if (signature !== reported) report(labels);
    reported = signature;
  }
  function schedule(): void {
    timer ??= setTimeout(measure, Math.max(0, measuredAt + MEASURE_MS - performance.now()));
  }
  const observer = new MutationObserver(schedule);
  const attributeFilter = ['transform', 'x', 'y'];
  observer.observe(root, { subtree: true, childList: true, characterData: true, attributeFilter });
  document.fonts.addEventListener('loadingdone', schedule);
  measure();
  return () => {
    observer.disconnect();
    document.fonts.removeEventListener('loadingdone', schedule);
    clearTimeout(timer);
  };
}
