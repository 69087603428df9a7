/** Moves each object from its place in the view that closes to its place in the view that opens. */

const MOVE = { duration: 600, easing: 'cubic-bezier(0.4, 0, 0.2, 1)', id: 'move-shape' };
/** A view that takes longer than this to load and draw appears without movement, in real ms. */
const MAX_WAIT_MS = 1_500;
const MAX_OBJECTS = 120;

interface DrawnObject {
  /** The screen box of its first element, which is its outline. */
  readonly box: DOMRect;
  readonly elements: SVGGraphicsElement[];
}

/** A close-up's shapes name their object in `data-owner`, and those of the other views in `data-key`. */
function visibleObjects(
  pane: Element,
  isMoved: (key: string) => boolean,
): Map<string, DrawnObject> {
  const found = new Map<string, DrawnObject>();
  for (const element of pane.querySelectorAll<SVGGraphicsElement>(
    'svg :is([data-key], [data-owner])',
  )) {
    const key = element.dataset['key'] ?? element.dataset['owner'] ?? '';
    const box = isMoved(key) ? element.getBoundingClientRect() : undefined;
    if (!box?.width) continue;
    if (!found.has(key)) found.set(key, { box, elements: [] });
    found.get(key)?.elements.push(element);
  }
  return found;
}

const centreOf = ({ x, y, width, height }: DOMRect): DOMPoint =>
  new DOMPoint(x + width / 2, y + height / 2);

function move({ box, elements }: DrawnObject, from: DOMRect): void {
  const scale = Math.min(from.width / box.width, from.height / box.height);
  for (const element of elements) {
    const toLocal = (element.parentNode as SVGGraphicsElement).getScreenCTM()?.inverse();
    const start = centreOf(from).matrixTransform(toLocal);
    const end = centreOf(box).matrixTransform(toLocal);
    const shift = `${start.x - scale * end.x}px ${start.y - scale * end.y}px`;
    element.animate({ translate: [shift, '0 0'], scale: [scale, 1] }, MOVE);
  }
}

/** The rest of the new view appears gradually, so that the eye can follow what moves. */
function fadeInOthers(pane: Element, moved: ReadonlySet<Element>): void {
  const all = pane.querySelectorAll('.view:not([hidden]) svg :is([data-key], [data-shape])');
  if (all.length > 2 * MAX_OBJECTS) return;
  for (const element of all)
    if (!moved.has(element))
      element.animate([{ opacity: 0, offset: 0 }], { ...MOVE, easing: 'ease-in' });
}

/** Call this just before the pane changes its view. Returns a function that stops waiting for the new view. */
export function moveShapes(
  pane: Element,
  isMoved: (key: string) => boolean,
): (() => void) | undefined {
  const before = visibleObjects(pane, isMoved);
  if (before.size === 0 || before.size > MAX_OBJECTS) return undefined;
  const after = (): Map<string, DrawnObject> => visibleObjects(pane, (key) => before.has(key));
  const deadline = performance.now() + MAX_WAIT_MS;
  let frame = requestAnimationFrame(function start(now) {
    if (pane.querySelector(':not([hidden]) > .stage.outdated') !== null || after().size === 0) {
      if (now < deadline) frame = requestAnimationFrame(start);
      return;
    }
    // The view's own transitions would hide the objects, or move them a second time.
    for (const animation of pane.getAnimations({ subtree: true }))
      if (animation instanceof CSSTransition) animation.finish();
    const moved = after();
    for (const [key, object] of moved) move(object, (before.get(key) as DrawnObject).box);
    fadeInOthers(pane, new Set([...moved.values()].flatMap(({ elements }) => elements)));
  });
  return () => cancelAnimationFrame(frame);
}
