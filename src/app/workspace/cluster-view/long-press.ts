/**
 * Opens the context menu on a long press. Android does this itself, Safari on an iPhone does not.
 */

/** Real ms: a little longer than Android's own delay. */
const LONG_PRESS_MS = 600;
/** The pixels that a finger may move during a long press. */
const MOVE_TOLERANCE = 10;

/** Handles `pointerdown`: dispatches `contextmenu` unless the finger moves, lifts or is joined. */
export function awaitLongPress(down: PointerEvent): void {
  const { pointerType, isPrimary, target, clientX, clientY } = down;
  if (pointerType === 'mouse' || !isPrimary) return;
  const pressing = new AbortController();
  const timer = setTimeout(() => {
    end();
    target?.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, clientX, clientY }));
  }, LONG_PRESS_MS);
  function end(): void {
    clearTimeout(timer);
    pressing.abort();
  }
  function move(event: PointerEvent): void {
    if (Math.hypot(event.clientX - clientX, event.clientY - clientY) > MOVE_TOLERANCE) end();
  }
  const options = { capture: true, signal: pressing.signal };
  addEventListener('pointermove', move, options);
  for (const type of ['pointerup', 'pointercancel', 'pointerdown', 'contextmenu']) {
    addEventListener(type, end, options);
  }
}
