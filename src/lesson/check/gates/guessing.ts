/** The gate against guessing: no blind strategy scores much better than chance. */
import type { Problem } from '../../read/index.ts';
import type { QuestionSet } from '../guessing/question-sets.ts';
import { scoreStrategy } from '../guessing/score.ts';

/** The percentage points by which a strategy may beat chance. */
const allowedPoints = 8;
/** With fewer questions than this, some strategy is far ahead by luck. */
const largeSet = 100;
/** The standard deviations that count as luck in a small set. It is high because many strategies are tried. */
const allowedDeviations = 4;

/** Returns a problem for each strategy that does too well on a set of questions. */
export function checkGuessing({ name, questions, strategies }: QuestionSet): Problem[] {
  return Object.entries(strategies).flatMap(([choice, strategy]) => {
    const { score, chance, deviation, givenAway } = scoreStrategy(strategy, questions);
    const luck = questions.length < largeSet ? allowedDeviations * deviation : 0;
    const limit = chance + Math.max(allowedPoints, luck);
    const [first] = givenAway;
    if (first === undefined || score <= limit) return [];
    const examples = givenAway.slice(0, 5).map(({ id }) => id);
    const cause =
      `choosing ${choice} scores ${score.toFixed(1)}% in ${questions.length} ${name} ` +
      `(chance is ${chance.toFixed(1)}%, the limit ${limit.toFixed(1)}%): ` +
      `rewrite or add options, for example in ${examples.join(', ')}`;
    return [{ ...first.place, cause }];
  });
}
