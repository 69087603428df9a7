/** Starts a round of drills, records how each ends, and opens the next. */
import { type DrillEntry, drillSet, lessonIdOfTask } from '../../../worker/for-lessons.ts';
import { addressOfLesson } from '../../route/address.ts';
import { can } from '../../route/capabilities.ts';
import { goToLesson, showCatalogue } from '../../state/navigation.svelte.ts';
import { LESSON_KEY_PREFIX } from '../../session/session-keys.ts';
import { removeSessions } from '../../session/store.ts';
import type { Attempt } from './attempt.ts';
import { localDay } from './days.ts';
import { openAttempts } from './drills.ts';
import { rate } from './rating.ts';
import { reviews } from './reviews.svelte.ts';

const MAX_SEED = 999_999;

export const lessonIdOf = ({ id, seed }: Attempt): string =>
  lessonIdOfTask({ set: drillSet, id, seed });

/** Replaces the last round. Each drill gets a new seed. */
export function startRound(drills: readonly DrillEntry[]): void {
  const attempts = drills.map(({ id }) => ({
    ...{ id, seed: 1 + Math.floor(Math.random() * MAX_SEED) },
    ...{ hasMissed: false, outcome: undefined },
  }));
  reviews.update(() => ({ round: { day: localDay(), attempts } }));
  void removeStoredDrills().catch(() => undefined);
  openNext();
}

async function removeStoredDrills(): Promise<void> {
  await removeSessions((key) => key.startsWith(`${LESSON_KEY_PREFIX}${drillSet}.`));
}

/** Opens the round's next drill, or after the last one the summary. */
export function openNext(): void {
  const [next] = openAttempts();
  if (next === undefined) showCatalogue('review');
  // A served cluster is shared, so a drill needs a page of its own.
  else if (!can.leaveCluster) window.open(addressOfLesson(lessonIdOf(next)), '_blank', 'noopener');
  else goToLesson(lessonIdOf(next));
}

/** Stores an attempt of the round, and rates its drill if it has ended. */
export function saveAttempt(attempt: Attempt): void {
  const { id, seed, outcome } = attempt;
  reviews.update(({ round, cards }) => {
    // Another tab may have ended this attempt, or started a new round.
    const open = round?.attempts.find((each) => each.id === id && each.seed === seed);
    if (round === undefined || open === undefined || open.outcome !== undefined) return {};
    return {
      round: { ...round, attempts: round.attempts.map((each) => (each === open ? attempt : each)) },
      ...(outcome && { cards: new Map(cards).set(id, rate(cards.get(id), outcome, localDay())) }),
    };
  });
}
