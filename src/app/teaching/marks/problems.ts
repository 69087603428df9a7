/** The reasons why a file has no mark: in English for the CSV file, and in the page's language. */
import { maxReplaySeconds, oneLine } from '../../../worker/for-lessons.ts';
import { FILE_MAX } from '../../session/read-file.ts';
import { refusalText } from '../../session/refusals.ts';
import { TimeLimitError } from '../../state/connection/task-worker.ts';
import { markMessages } from './messages.ts';
import type { plainProblems, Problem } from './store.ts';

const megabytes = FILE_MAX / 2 ** 20;

export function problemOf(is: (typeof plainProblems)[number], file: string, lesson = ''): Problem {
  const messages = {
    tooLarge: `${file} is too large: the limit is ${megabytes} MB`,
    notUnpacked: `${file} was not unpacked: it is no result, or its zip is damaged or too large`,
    tooSlow: `${file} was not verified within the limit of ${maxReplaySeconds} s`,
    noLesson: `${file} is a session without a lesson`,
    noWork: `${file} is a submission without results`,
    learnersPack: `${file} is a course plan or a lesson pack, not a result`,
    unknownLesson: `${file}: unknown lesson "${lesson}"; add its pack`,
    unknownExam: `${file}: unknown exam "${lesson}"`,
  };
  return { is, message: messages[is] };
}

export const problemOfError = (file: string, error: unknown): Problem =>
  error instanceof TimeLimitError
    ? problemOf('tooSlow', file)
    : {
        is: 'failed',
        detail: String(error),
        message: `${file} cannot be replayed: ${String(error)}`,
      };

export function explainProblem(problem: Problem): string {
  const words = markMessages.current;
  if (problem.is === 'failed') return words.failed(oneLine(problem.detail).slice(0, 120));
  if (problem.is === 'tooLarge') return words.tooLarge(megabytes);
  if (problem.is === 'tooSlow') return words.tooSlow(maxReplaySeconds);
  if (problem.is !== 'refused') return words[problem.is];
  const { refusal } = problem;
  return refusal.limit || refusal.error === 'other-version'
    ? refusalText(refusal, 'file')
    : words.damaged(oneLine(refusal.detail).slice(0, 120));
}
