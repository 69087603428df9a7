/** The score of a task, and of a whole exam. */
import { type ExamDomain, type ExamName, exams } from '../exams-data.ts';
import type { UnmetReason } from '../lesson.ts';
import type { Condition } from './conditions.ts';
import { type Exam, rightOption } from './exam.ts';
import type { Finding } from '../goals/finding/finding.ts';
import type { ExamHabit } from './habits/habit.ts';
import type { CommandDifference } from '../../lib/session-difference.ts';
import type { WrongValue } from './named-values.ts';
import type { Trial } from '../review/review.ts';

export interface GoalScore {
  readonly id: string;
  readonly points: number;
  readonly isMet: boolean;
  /** Set if it is met, but earns nothing because this other goal is not. */
  readonly blockedBy?: string;
  /** Set if it was met at the hand-in, but did not last. */
  readonly lostAfter?: Exclude<Trial, 'reboot'>;
  /** The reason why it is missed. Absent if it became true only in the last seconds. */
  readonly why?: UnmetReason | StoredReason;
  /** For a goal on the cluster's state: the fact that makes it false. */
  readonly finding?: Finding;
  /** For a goal that a command tests: that command and its result. */
  readonly ran?: { readonly command: string; readonly output: string; readonly code: number };
  /** For such a goal with named values: the first that differs. */
  readonly wrongValue?: WrongValue;
  /** For a goal that is not met: the time to rewind to. */
  readonly moment?: Moment;
}

/** The reasons that stored scores of earlier releases have in place of a finding. */
export interface StoredReason {
  readonly is: 'missing' | 'different' | 'present' | 'changed';
  readonly kind?: string;
  readonly name?: string;
  readonly field?: string;
  readonly actual: string;
  readonly want: string;
}

export interface Moment {
  /** The goal stopped being met, last changed to another wrong state, or the learner stopped. */
  readonly is: 'lost' | 'changed' | 'end';
  readonly at: number;
  /** The learner's last command before then that does not only read. */
  readonly line?: { readonly at: number; readonly text: string };
}

export interface TaskScore {
  readonly points: number;
  /** In the order of the task's goals; empty if the task was not started. */
  readonly goals: readonly GoalScore[];
  /** The edition of those goals. Defaults to 1. */
  readonly edition?: number;
  /** The release that gave the score. Defaults to that of the exam's file. */
  readonly release?: string;
  /** Whether the replay reached the session's recorded hash. Absent if it has none. */
  readonly isHistorySame?: boolean;
  readonly firstDifference?: CommandDifference;
  /** The task's conditions that its replayed cluster did not have. */
  readonly missingConditions?: readonly Condition[];
  /** The learner's habits. They do not change the points. */
  readonly habits?: readonly ExamHabit[];
}

export const notStarted: TaskScore = { points: 0, goals: [] };

export interface Points {
  readonly points: number;
  readonly maxPoints: number;
}

export interface ExamScore extends Points {
  /** Rounded down. */
  readonly percent: number;
  readonly isPassed: boolean;
  readonly domains: readonly (Points & { readonly id: string })[];
}

/** Returns the domain of the first of these bullets that the exam has. */
export const domainOf = (exam: ExamName, ...ids: readonly string[]): ExamDomain | undefined =>
  ids.flatMap((id) => exams[exam].filter(({ bullets }) => Object.hasOwn(bullets, id)))[0];

/**
 * Adds up an exam. A question is worth one point.
 * @param answers the id of the chosen option, by question.
 */
export function scoreExam(
  exam: Exam,
  tasks: Readonly<Record<string, TaskScore>>,
  answers: Readonly<Record<string, number>>,
): ExamScore {
  const items = [
    ...exam.tasks.map(({ id, bullets, points }) => ({
      ...{ bullets, maxPoints: points },
      points: tasks[id]?.points ?? 0,
    })),
    ...exam.questions.map(({ id, bullet }) => ({
      ...{ bullets: [bullet], maxPoints: 1 },
      points: answers[id] === rightOption ? 1 : 0,
    })),
  ];
  const total = sum(items);
  const percent = Math.floor((100 * total.points) / total.maxPoints);
  const domains = exams[exam.exam].map((domain) => ({
    id: domain.id,
    ...sum(items.filter(({ bullets }) => domainOf(exam.exam, ...bullets) === domain)),
  }));
  return { ...total, percent, isPassed: percent >= exam.pass, domains };
}

const sum = (items: readonly Points[]): Points => ({
  points: items.reduce((total, { points }) => total + points, 0),
  maxPoints: items.reduce((total, { maxPoints }) => total + maxPoints, 0),
});
