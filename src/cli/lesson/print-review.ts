/** Prints the review of a repair. */
import { describeAnswers, describeVerdict } from '../../app/locales/describe-review.ts';
import { messages } from '../../app/locales/en/repair-review.ts';
import type { Reviewed } from '../../lesson/review/reviewed-task.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { reviewSession } from '../../worker/sessions/review-session.ts';
import { descriptions } from '../descriptions.ts';

export function printReview(session: SessionFile, reviewed: Reviewed): void {
  const review = reviewSession(session, reviewed, descriptions);
  console.log(`review: ${describeVerdict(review, messages)}`);
  for (const { question, answer, lines } of describeAnswers(review, messages)) {
    console.log(`  ${question} ${answer}`.trimEnd());
    for (const { text, goal = '', isHarmless } of lines)
      console.log(`    ${isHarmless ? '-' : '!'} ${text}${goal}`);
  }
}
