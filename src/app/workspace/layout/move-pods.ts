/** Moves each Pod from its position in the view that closes to its position in the view that opens. */

const MOVE = { duration: 520, easing: 'cubic-bezier(0.4, 0, 0.2, 1)' };
/** A view that takes longer than this to load and draw appears without movement, in real ms. */
const MAX_WAIT_MS = 1_500;
const MAX_PODS = 120;

interface DrawnPod {
  /** The screen box of its first element, which is its outline. */
  readonly box: DOMRect;
  readonly elements: SVGGraphicsElement[];
}

function visiblePods(pane: Element, pods: ReadonlyMap<string, unknown>): Map<string, DrawnPod> {
  const found = new Map<string, DrawnPod>();
  for (const element of pane.querySelectorAll<SVGGraphicsElement>('svg [data-key]')) {
    const key = element.dataset['key'] ?? '';
    const box = pods.has(key) ? element.getBoundingClientRect() : undefined;
    if (!box?.width) continue;
    if (!found.has(key)) found.set(key, { box, elements: [] });
    found.get(key)?.elements.push(element);
  }
  return found;
}

function move({ box, elements }: DrawnPod, from: DOMRect): void {
  const x = from.x + from.width / 2 - (box.x + box.width / 2);
  const y = from.y + from.height / 2 - (box.y + box.height / 2);
  for (const element of elements) {
    const scale = (element.parentNode as SVGGraphicsElement).getScreenCTM()?.a || 1;
    element.animate(
      { translate: [`${x / scale}px ${y / scale}px`, '0 0'] },
      { ...MOVE, id: 'move-pod' },
    );
  }
}

/** Call this just before the pane changes its view. Returns a function that stops waiting for the new view. */
export function movePods(
  pane: Element,
  pods: ReadonlyMap<string, unknown>,
): (() => void) | undefined {
  if (pods.size > MAX_PODS) return undefined;
  const before = visiblePods(pane, pods);
  const deadline = performance.now() + MAX_WAIT_MS;
  let frame = requestAnimationFrame(function start(now) {
    if (visiblePods(pane, before).size === 0) {
      if (now < deadline) frame = requestAnimationFrame(start);
      return;
    }
    // The view's own transitions would hide the Pods, or move them a second time.
    for (const animation of pane.getAnimations({ subtree: true }))
      if (animation instanceof CSSTransition) animation.finish();
    for (const [key, pod] of visiblePods(pane, before))
      move(pod, (before.get(key) as DrawnPod).box);
  });
  return () => cancelAnimationFrame(frame);
}
