/** Decides what a lesson's end offers besides its recap and the next lesson. */

export interface EndSituation {
  readonly finished: readonly string[];
  /** The lessons of the same course. Undefined for a lesson from a teacher's pack. */
  readonly course: readonly { readonly id: string }[] | undefined;
  readonly hasReviewed: boolean;
  readonly hasSeenStorageAdvice: boolean;
  /** Whether the browser fails to save the work. */
  readonly hasStorageProblem: boolean;
}

export type EndOffer = 'certificate' | 'review' | 'storage';

/** The number of finished lessons that would be a real loss. */
const WORTH_KEEPING = 4;

export function endOffers(situation: EndSituation): readonly EndOffer[] {
  const { finished, course, hasReviewed, hasSeenStorageAdvice, hasStorageProblem } = situation;
  const isCourseFinished = course?.every(({ id }) => finished.includes(id)) === true;
  const offers: EndOffer[] = [];
  if (isCourseFinished || course === undefined) offers.push('certificate');
  if (isCourseFinished || hasReviewed) offers.push('review');
  if (hasStorageProblem || (finished.length >= WORTH_KEEPING && !hasSeenStorageAdvice))
    offers.push('storage');
  return offers;
}
