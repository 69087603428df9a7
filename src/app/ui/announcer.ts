/**
 * Decides what a screen reader says, and in which order. All of it goes through one live region,
 * because a region that appears together with its text is not read, and several regions compete.
 */

/** Texts that arrive together are read in this order. */
const KINDS = ['output', 'goal', 'task', 'text', 'question', 'key'] as const;
export type AnnouncementKind = (typeof KINDS)[number];

/** Real ms for which texts are collected. A change of focus, which stops the speech, comes first. */
const COLLECT_MS = 300;
/** A page cannot know when the speech ends. This is about 250 words a minute. */
const MS_PER_CHARACTER = 40;
const SPEECH_MAX_MS = 15_000;
/** Real ms after which a text leaves the region, so that it is not found on the page twice. */
const KEPT_MS = 5000;

export class Announcer {
  /** Undefined on a page without the live region. */
  write: ((text: string) => void) | undefined;
  #pending: { readonly read: () => string; readonly kind: AnnouncementKind }[] = [];
  #idleTimer: ReturnType<typeof setTimeout> | undefined;
  #speaksUntil = 0;

  /** Says a text soon. A function is called only then, and returns '' if it no longer applies. */
  say(text: string | (() => string), kind: AnnouncementKind = 'text'): void {
    if (this.#pending.length === 0) setTimeout(() => this.#flush(), COLLECT_MS);
    this.#pending.push({ read: typeof text === 'string' ? () => text : text, kind });
  }

  /** Says a text when the speech has ended. Any later text cancels it, so no backlog grows. */
  sayWhenIdle(text: string): void {
    clearTimeout(this.#idleTimer);
    const delay = Math.max(COLLECT_MS, this.#speaksUntil - performance.now());
    this.#idleTimer = setTimeout(() => this.sayNow(text), delay);
  }

  /** Says a text at once, such as the answer to an arrow key. */
  sayNow(text: string): void {
    if (text === '') return;
    clearTimeout(this.#idleTimer);
    const now = performance.now();
    const end = Math.max(now, this.#speaksUntil) + text.length * MS_PER_CHARACTER;
    this.#speaksUntil = Math.min(end, now + SPEECH_MAX_MS);
    this.write?.(text);
  }

  /** Notes a key press, at which a screen reader stops speaking. */
  interrupt(): void {
    clearTimeout(this.#idleTimer);
    this.#speaksUntil = 0;
  }

  #flush(): void {
    const pending = this.#pending.splice(0);
    const lines = KINDS.flatMap((kind) => pending.filter((each) => each.kind === kind))
      .flatMap(({ read }) => read().split('\n'))
      .map((line) => line.replaceAll(/\s+/g, ' ').trim())
      .filter((line) => line !== '');
    // Without punctuation, the voice would run one line into the next.
    this.sayNow(lines.map((line) => line.replace(/[\p{L}\p{N})]$/u, '$&.')).join(' '));
  }
}

export const announcer = new Announcer();

/** Makes an element the announcer's live region. Usable as an attachment. */
export function receiveAnnouncements(region: HTMLElement): () => void {
  announcer.write = (text) => {
    if (region.getAttribute('aria-live') === 'off') return;
    const paragraph = region.appendChild(document.createElement('p'));
    paragraph.textContent = text;
    setTimeout(() => paragraph.remove(), KEPT_MS);
  };
  const interrupt = (): void => announcer.interrupt();
  addEventListener('keydown', interrupt, true);
  return () => {
    removeEventListener('keydown', interrupt, true);
    announcer.write = undefined;
  };
}
