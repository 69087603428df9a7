/** A quiz of a step: what was answered, and whether that is right. */
import type { Quiz, QuizView } from './lesson.ts';

export class QuizProgress {
  private readonly quiz: Quiz;
  private answer: readonly string[] | undefined;
  private tries = 0;

  constructor(quiz: Quiz) {
    this.quiz = quiz;
  }

  /** Takes an answer with the right form; another one may follow. */
  take(answer: readonly string[]): void {
    // A session may come from anywhere.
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
    const { id, type, options, answer: right } = quiz;
    return {
      id,
      type,
      options: type === 'order' ? shuffled(options) : options,
      ...(type === 'match' ? { partners: shuffled([...new Set(right)]) } : {}),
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

/** Another order than the right one, and the same each time: by the hash of each id. */
function shuffled(ids: readonly string[]): readonly string[] {
  const mixed = ids.toSorted((a, b) => weight(a) - weight(b) || (a < b ? -1 : 1));
  const isSame = mixed.every((id, i) => id === ids[i]);
  return isSame ? [...mixed.slice(1), ...mixed.slice(0, 1)] : mixed;
}

function weight(id: string): number {
  let sum = id.length;
  for (let i = 0; i < id.length; i++) sum = Math.imul(sum ^ id.charCodeAt(i), 0x01000193);
  return sum;
}
