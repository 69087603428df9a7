/** Follows the on-screen keyboard, which a page sees only as a window that shrinks while a field has the focus. */
import { on } from 'svelte/events';
import { type Pane, PANES } from './pane-areas.ts';
import { takesText } from './shortcuts.ts';

/** A keyboard takes more pixels than this, and a browser's own bars take fewer. */
const SMALLEST = 150;

function paneWithField(): Pane | undefined {
  const field = document.activeElement;
  if (field === null || !takesText(field)) return undefined;
  const name = field.closest('[data-pane]')?.getAttribute('data-pane');
  return PANES.find((pane) => pane === name);
}

class Keyboard {
  /** Set while it is open. */
  current = $state.raw<{ readonly pane: Pane; readonly fullHeight: number }>();
  /** The pane that is typed in. It outlasts the focus until a tap is over, so that nothing moves under the finger. */
  typingIn = $state<Pane>();

  get isOpen(): boolean {
    return this.current !== undefined;
  }

  /** Starts to follow the window. Returns a function that stops it. */
  watch(): () => void {
    let full = { width: innerWidth, height: innerHeight };
    const update = (): void => {
      this.typingIn = paneWithField();
      // The keyboard closes a moment after its field has lost the focus.
      const pane = this.typingIn ?? this.current?.pane;
      if (pane === undefined || innerWidth !== full.width || innerHeight > full.height)
        full = { width: innerWidth, height: innerHeight };
      const isShrunk = full.height - innerHeight > SMALLEST;
      this.current = pane && isShrunk ? { pane, fullHeight: full.height } : undefined;
    };
    const stops = [
      on(window, 'resize', update),
      on(window, 'click', update),
      on(window, 'focusin', () => paneWithField() && queueMicrotask(update)),
    ];
    return () => {
      for (const stop of stops) stop();
      this.current = this.typingIn = undefined;
    };
  }
}

export const keyboard = new Keyboard();
