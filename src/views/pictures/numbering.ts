/** Decides which of a drawing's moments get a number. */
import type { Ms } from '../../kernel/index.ts';
import type { Moment, NumberedMoment } from '../../lib/picture/picture.ts';

export interface Numbers {
  /** The moments of the explanation's list. Each has the number of its item. */
  readonly numbers?: readonly string[] | undefined;
  readonly solvedAt?: Ms | undefined;
}

/** The effects of one action race each other. Within this time, their order means nothing. */
const simultaneousMs = 50;

/**
 * Without a list, numbers all moments in the order of time. With one, a moment that happened before
 * that of an earlier item belongs to an earlier attempt, and gets no number. Nor does one that was
 * repeated after the step was solved, if that would take the numbers of others.
 */
export function numberMoments(
  moments: readonly Moment[],
  { numbers, solvedAt = Infinity }: Numbers,
): NumberedMoment[] {
  const order = numbers ?? moments.toSorted((a, b) => a.at - b.at).map(({ id }) => id);
  const listed = order.flatMap((id, index) => {
    const moment = moments.find((each) => each.id === id);
    return moment ? { ...moment, number: index + 1 } : [];
  });
  const kept: NumberedMoment[] = [];
  for (const [index, moment] of listed.entries()) {
    const isRepeat = moment.at > solvedAt && listed.slice(index).some(({ at }) => at <= solvedAt);
    if (!isRepeat && moment.at + simultaneousMs >= (kept.at(-1)?.at ?? -Infinity))
      kept.push(moment);
  }
  const others = moments.filter(({ id }) => kept.every((each) => each.id !== id));
  return kept.map((moment) => ({
    ...moment,
    followers: others
      .filter((other) => kept.findLast(({ at }) => at <= other.at) === moment)
      .map(({ id }) => id),
  }));
}
