/** Schedules a drill's next review with FSRS, a spaced repetition algorithm. */
import { fsrs, Rating } from 'ts-fsrs';
import { type Card, isReviewedToday, MAX_INTERVAL, type Outcome } from './cards.ts';
import { type Day, daysBetween } from './days.ts';

const RATINGS = {
  right: Rating.Good,
  corrected: Rating.Hard,
  shown: Rating.Again,
  skipped: Rating.Again,
} as const;

const scheduler = fsrs({ enable_short_term: false, maximum_interval: MAX_INTERVAL });

/** Returns a drill's card after a review. Only the first review of a day counts. */
export function rate(card: Card | undefined, outcome: Outcome, today: Day): Card {
  if (card && isReviewedToday(card, today)) return card;
  // A late review proves more than a punctual one, but a clock that jumps by years does not.
  const elapsed = card ? Math.min(Math.max(daysBetween(card.day, today), 0), 2 * card.interval) : 0;
  const { stability, difficulty } = scheduler.next_state(card ?? null, elapsed, RATINGS[outcome]);
  const interval = scheduler.next_interval(stability, elapsed);
  return { day: today, outcome, interval, stability, difficulty };
}
