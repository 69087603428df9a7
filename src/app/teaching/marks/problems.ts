/** The reasons why a file is not counted or not verified, in the page's language. */
import { maxHandedInMegabytes } from '../../../lib/import/class-files.ts';
import type { Problem } from '../../../worker/for-gradebook.ts';
import { oneLine } from '../../../worker/for-lessons.ts';
import { refusalText } from '../../session/refusals.ts';
import { markMessages } from './messages.ts';

export function explainProblem(problem: Problem): string {
  const words = markMessages.current;
  if (problem.is === 'failed') return words.failed(oneLine(problem.detail).slice(0, 120));
  if (problem.is === 'tooLarge') return words.tooLarge(maxHandedInMegabytes);
  if (problem.is !== 'refused') return words[problem.is];
  const { refusal } = problem;
  return refusal.limit || refusal.error === 'other-version'
    ? refusalText(refusal, 'file')
    : words.damaged(oneLine(refusal.detail).slice(0, 120));
}
