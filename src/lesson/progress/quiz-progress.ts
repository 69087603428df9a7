/** Tracks the answers to a quiz, and grades them. */
import type { Quiz, QuizView } from '../lesson.ts';

export class QuizProgress {
  private readonly quiz: Quiz;
  private answer: readonly string[] | undefined;
  private tries = 0;

  constructor(quiz: Quiz) {
    this.quiz = quiz;
  }

  /** Records an answer if it is well-formed. The learner may answer again. */
  submit(answer: readonly string[]): void {
    // Session files are untrusted.
    if (!Array.isArray(answer)) return;
    const { type, options, answer: right } = this.quiz;
    const known = type === 'match' ? right : options;
    const isWhole =
      type === 'single' ? answer.length === 1 : type === 'multi' || answer.length === right.length;
    if (!isWhole || !answer.every((one) => known.includes(one))) return;
    this.answer = answer;
    this.tries += 1;
  }

  get isRight(): boolean {
    return this.answer !== undefined && isRight(this.quiz, this.answer);
  }

  get view(): QuizView {
    const { quiz, answer, tries } = this;
    const { id, type, options, displayOrder } = quiz;
    return {
      id,
      type,
      options: displayOrder.slice(0, options.length),
      ...(type === 'match' ? { partners: displayOrder.slice(options.length) } : {}),
      ...(answer === undefined ? {} : { answer, isRight: isRight(quiz, answer) }),
      tries,
    };
  }
}

function isRight({ type, answer: right }: Quiz, answer: readonly string[]): boolean {
  const given = type === 'multi' ? answer.toSorted() : answer;
  const wanted = type === 'multi' ? right.toSorted() : right;
  return given.length === wanted.length && given.every((one, i) => one === wanted[i]);
}
