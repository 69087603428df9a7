/**
 * Stops the clock of a cluster that nobody looks at, and lets it go on when somebody does: a night
 * must not become hours of history, which every reload would have to play again.
 */

/** Real ms that another tab may be looked at. */
const HIDDEN_MS = 60_000;
/** Real ms without a touch of anything. */
const UNTOUCHED_MS = 15 * 60_000;

const TOUCHES = ['pointermove', 'pointerdown', 'keydown', 'wheel'] as const;

export interface Clock {
  readonly isPlaying: () => boolean;
  /** Whether people look at it without touching anything: a class does. */
  readonly isShown: () => boolean;
  /** Whether they do so in another window, which may well cover this one. */
  readonly isShownElsewhere: () => boolean;
  readonly stop: () => void;
  /** Somebody is here again. */
  readonly goOn: () => void;
}

/** @param page the document. */
export function stopUnwatched(
  page: EventTarget & Pick<Document, 'visibilityState'>,
  { isPlaying, isShown, isShownElsewhere, stop, goOn }: Clock,
): void {
  let waiting: ReturnType<typeof setTimeout> | undefined;
  let isStopped = false;
  const isHidden = (): boolean => page.visibilityState === 'hidden';

  const leave = (): void => {
    if (isShownElsewhere() || (!isHidden() && isShown())) return watch();
    if (!isPlaying()) return;
    isStopped = true;
    stop();
  };
  const watch = (): void => {
    clearTimeout(waiting);
    waiting = setTimeout(leave, isHidden() ? HIDDEN_MS : UNTOUCHED_MS);
    if (!isStopped || isHidden()) return;
    isStopped = false;
    goOn();
  };

  page.addEventListener('visibilitychange', watch);
  for (const touch of TOUCHES)
    page.addEventListener(touch, watch, { capture: true, passive: true });
  watch();
}
