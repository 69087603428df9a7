/** Turns the pointer and taps on an element into pointing. */
import type { Referent } from '../../state/referent.ts';
import { selection } from '../../state/selection.svelte.ts';

/** The event that last found something. A word comes before the list's item around it. */
let handled: Event | undefined;

/** Returns the function that stops listening. The element is the source of its pointing. */
export function followPointer(
  element: Element,
  referentAt: (event: PointerEvent) => Referent | undefined,
): () => void {
  const listening = new AbortController();
  function point(event: PointerEvent): void {
    if (event === handled) return;
    const referent = referentAt(event);
    if (referent !== undefined) handled = event;
    selection.point(referent, element);
  }
  const clear = (): void => selection.point(undefined, element);
  const listen = (
    type: `pointer${'move' | 'leave' | 'up'}`,
    isTouch: boolean,
    handle: typeof point,
  ): void =>
    element.addEventListener(
      type,
      (event) =>
        ((event as PointerEvent).pointerType === 'touch') === isTouch &&
        handle(event as PointerEvent),
      { signal: listening.signal },
    );
  listen('pointermove', false, point);
  listen('pointerleave', false, clear);
  listen('pointerup', true, (event) => {
    point(event);
    // A tap's highlight lasts until the next touch.
    addEventListener('pointerdown', clear, { once: true, capture: true });
  });
  return () => {
    listening.abort();
    // During a teardown, Svelte shows the state's earlier values.
    queueMicrotask(clear);
  };
}
