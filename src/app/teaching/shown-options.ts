import type { QuestionWords, Span } from '../../worker/protocol.ts';

/** Returns the id and text of each option of a question, in the order that learners see. */
export const shownOptions = (question: QuestionWords | undefined): [string, readonly Span[]][] =>
  [...new Set(question?.displayOrder)].map((id) => [id, question?.options[id] ?? [id]]);
