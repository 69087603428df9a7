/** The state of the daily review, stored in this browser. */
import { storageKey } from '../../state/page-mode.ts';
import { type Cards, mergeCards, parseCards } from './cards.ts';
import { localDay } from './days.ts';
import {
  formatReviews,
  noReviews,
  parseReviews,
  type Reviews,
  type Round,
} from './stored-reviews.ts';

const KEY = 'kubarium.reviews';

function read(): Reviews {
  try {
    return parseReviews(JSON.parse(localStorage.getItem(storageKey(KEY)) ?? '{}'));
  } catch {
    return noReviews;
  }
}

let current = $state.raw(read());
let isUnsaved = $state(false);

// A tab may stay open for days. It must not overwrite what other tabs have stored since.
addEventListener('storage', ({ key }) => {
  if (key?.startsWith(KEY)) current = read();
});

export const reviews = {
  get cards(): Cards {
    return current.cards;
  },
  get round(): Round | undefined {
    return current.round;
  },
  /** Whether the browser refused to store the last change, which then lasts as long as the page. */
  get isUnsaved(): boolean {
    return isUnsaved;
  },

  update(change: Partial<Reviews>): void {
    current = { ...current, ...change };
    try {
      localStorage.setItem(storageKey(KEY), formatReviews(current));
      isUnsaved = false;
    } catch {
      isUnsaved = true;
    }
  },

  /** Merges the cards of a progress file. */
  import(cards: unknown): void {
    reviews.update({ cards: mergeCards(current.cards, parseCards(cards), localDay()) });
  },

  /** Clears the schedule. Returns a function that restores it. */
  reset(): () => void {
    const before = current;
    reviews.update(noReviews);
    return () => reviews.update(before);
  },
};
