/** Blinks the terminal's cursor with a timer. */
import type { Terminal } from '@xterm/xterm';

/** Real ms for which the cursor is visible, and then hidden. */
const BLINK_MS = 500;
/** The number of phases after which an unused cursor stays visible, so that the page can rest. */
const PHASES = 20;

/**
 * Starts blinking and returns a function that stops it. xterm's own endless CSS animation makes the
 * browser recompute styles on every frame, even when nothing else happens.
 */
export function blinkCursor(host: HTMLElement, terminal: Terminal): () => void {
  const field = terminal.textarea;
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  let timer: ReturnType<typeof setInterval> | undefined;
  const show = (): void => {
    clearInterval(timer);
    timer = undefined;
    host.removeAttribute('data-unseen-cursor');
  };
  /** Restarts with a full visible phase, so that the cursor stays visible while it moves. */
  const restart = (): void => {
    show();
    if (reducedMotion.matches) return;
    let phase = 0;
    timer = setInterval(() => {
      if (++phase < PHASES) host.toggleAttribute('data-unseen-cursor');
      else show();
    }, BLINK_MS);
  };
  field?.addEventListener('focus', restart);
  field?.addEventListener('blur', show);
  terminal.onData(restart);
  return show;
}
