/** Recognizes two versions of an assignment that differ only in texts, hints or points, and converts work between them. */
import type { LessonMove, SessionFile } from '../../session/session-file.ts';
import type { LessonModule } from '../course.ts';
import type { Lesson, Quiz } from '../lesson.ts';

/** How to continue one version's work in another. */
export interface Rewording {
  /** The id of the other version. */
  readonly id: string;
  /** Its id of each option, by `QUESTION/OPTION`. Options are numbered in the order of their texts. */
  readonly options: ReadonlyMap<string, string>;
}

/** Returns undefined if the versions have other goals, right answers or starting worlds. */
export function findRewording(from: LessonModule, to: LessonModule): Rewording | undefined {
  if (demandsOf(from.lesson) !== demandsOf(to.lesson)) return undefined;
  const options = new Map<string, string>();
  const questions = questionsOf(to);
  for (const [index, { id, options: before }] of questionsOf(from).entries()) {
    const pairs = pairOptions(before, questions[index]?.options ?? []);
    if (pairs === undefined) return undefined;
    for (const [old, now] of pairs) options.set(`${id}/${old}`, now);
  }
  return { id: to.lesson.id, options };
}

/** Returns what a lesson sets up and asks for, as a text. */
function demandsOf({ id: _id, minutes: _minutes, steps, ...lesson }: Lesson): string {
  const asked = steps.map(({ hints: _hints, goals, questions = [], ...step }) => [
    step,
    goals.map(({ points: _points, ...goal }) => goal),
    questions.map(({ id, type, options, answer }) => [id, type, options.length, answer.length]),
  ]);
  return JSON.stringify([lesson, asked]);
}

interface Option {
  readonly id: string;
  readonly text: string;
  readonly isRight: boolean;
}

const questionsOf = ({ lesson, words }: LessonModule): { id: string; options: Option[] }[] =>
  lesson.steps.flatMap(({ id: step, questions = [] }) =>
    questions.map(({ id, options, answer }: Quiz) => ({
      id,
      options: options.map((option) => ({
        id: option,
        text: JSON.stringify(words.en.steps[step]?.questions?.[id]?.options[option]),
        isRight: answer.includes(option),
      })),
    })),
  );

/** Pairs options with the same text, and then the others in order. A right one stays right, and a wrong one wrong. */
function pairOptions(
  before: readonly Option[],
  after: readonly Option[],
): Map<string, string> | undefined {
  const free = new Set(after);
  const pairs = new Map<string, string>();
  for (const field of ['text', 'isRight'] as const) {
    for (const old of before.filter(({ id }) => !pairs.has(id))) {
      const now = [...free].find((each) => each[field] === old[field]);
      if (now === undefined) continue;
      if (now.isRight !== old.isRight) return undefined;
      free.delete(now);
      pairs.set(old.id, now.id);
    }
  }
  return pairs;
}

export const rewordAnswer = (
  { options }: Rewording,
  question: string,
  answer: readonly string[],
): string[] => answer.map((option) => options.get(`${question}/${option}`) ?? option);

/** Returns the same history as a session of the other version. */
export function rewordSession(session: SessionFile, rewording: Rewording): SessionFile {
  const reword = (move: LessonMove): LessonMove => {
    if (move.do === 'quiz')
      return { ...move, answer: rewordAnswer(rewording, move.quiz, move.answer) };
    if (move.do !== 'restore') return move;
    const { attempts, moves } = move;
    return {
      ...move,
      ...(attempts && { attempts: attempts.map((each) => rewordSession(each, rewording)) }),
      ...(moves && { moves: moves.map(reword) }),
    };
  };
  const rewordAll = <Timed extends { readonly move: LessonMove }>(
    moves: readonly Timed[],
  ): Timed[] => moves.map((each) => ({ ...each, move: reword(each.move) }));
  const branches = session.branches?.map((branch) =>
    branch.moves ? { ...branch, moves: rewordAll(branch.moves) } : branch,
  );
  return {
    ...session,
    lesson: { id: rewording.id, moves: rewordAll(session.lesson?.moves ?? []) },
    ...(branches && { branches }),
  };
}
