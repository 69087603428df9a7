/** Scores a blind strategy on a set of questions. */
import type { SourceLocation } from '../../read/index.ts';
import type { ShownQuestion, Strategy } from './strategies.ts';

export interface AnsweredQuestion extends ShownQuestion {
  readonly id: string;
  readonly place: SourceLocation;
  /** The index of the right option. */
  readonly right: number;
}

/** A strategy's result. The numbers are percentages of all questions. */
export interface GuessingScore {
  readonly score: number;
  /** The expected score of choosing at random. */
  readonly chance: number;
  /** The score's standard deviation if the right options were drawn at random. */
  readonly deviation: number;
  /** The questions on which the strategy does better than chance. */
  readonly givenAway: readonly AnsweredQuestion[];
}

export function scoreStrategy(
  strategy: Strategy,
  questions: readonly AnsweredQuestion[],
): GuessingScore {
  let [score, chance, variance] = [0, 0, 0];
  const givenAway: AnsweredQuestion[] = [];
  for (const question of questions) {
    const ratings = strategy(question);
    const best = Math.max(...ratings);
    const ties = ratings.filter((rating) => rating === best).length;
    chance += 1 / ratings.length;
    variance += 1 / (ties * ratings.length) - 1 / ratings.length ** 2;
    if (ratings[question.right] !== best) continue;
    score += 1 / ties;
    if (ties < ratings.length) givenAway.push(question);
  }
  const percent = (sum: number): number => (100 * sum) / Math.max(1, questions.length);
  const deviation = percent(Math.sqrt(variance));
  return { score: percent(score), chance: percent(chance), deviation, givenAway };
}
