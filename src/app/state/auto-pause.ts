/**
 * Pauses the simulation while the user is away, and resumes it on their return. Otherwise one night
 * would add hours of history, which every reload would have to replay.
 */

/** Real ms for which the tab may be hidden, and for which the demo plays without any input. */
const HIDDEN_MS = 60_000;
/** Real ms for which the page may be visible without any input. */
const INACTIVE_MS = 15 * 60_000;

const ACTIVITY_EVENTS = ['pointermove', 'pointerdown', 'keydown', 'wheel'] as const;

type Exemption = 'while-visible' | 'always';

const exemptions: Record<Exemption, number> = { 'while-visible': 0, always: 0 };

/** Prevents the automatic pause until the returned function is called. */
export function keepPlaying(when: Exemption): () => void {
  exemptions[when] += 1;
  return () => void (exemptions[when] -= 1);
}

export const isKeptPlaying = (when: Exemption): boolean => exemptions[when] > 0;

export interface AutoPauseOptions {
  readonly isPlaying: () => boolean;
  /** Whether the welcome screen's demo is shown, in which nobody waits for long. */
  readonly isDemo: () => boolean;
  /** Whether the page is being presented, so that people watch it without any input. */
  readonly isShown: () => boolean;
  /** Whether it is presented in another window, which may cover this one. */
  readonly isShownElsewhere: () => boolean;
  readonly stop: () => void;
  /** Called when the user returns. */
  readonly resume: () => void;
}

/** @param page the document. */
export function pauseWhenAway(
  page: EventTarget & Pick<Document, 'visibilityState'>,
  { isPlaying, isDemo, isShown, isShownElsewhere, stop, resume }: AutoPauseOptions,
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
    // The input that started this wait may end the demo.
    if (!isHidden() && isDemo())
      waiting = setTimeout(() => (isDemo() ? leave() : watch()), HIDDEN_MS);
    else waiting = setTimeout(leave, isHidden() ? HIDDEN_MS : INACTIVE_MS);
    if (!isStopped || isHidden()) return;
    isStopped = false;
    resume();
  };

  page.addEventListener('visibilitychange', watch);
  for (const touch of ACTIVITY_EVENTS)
    page.addEventListener(touch, watch, { capture: true, passive: true });
  watch();
}
