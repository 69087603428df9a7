/** The missed goals in each task of a handed-in exam. A seed chooses a task's texts, so the summary has them. */
import type { Bilingual } from '../course.ts';
import { type Task, taskInEdition, taskStep } from '../exam/exam.ts';
import type { TaskScore } from '../exam/score.ts';
import type { Span, StepWords } from '../words.ts';

export interface TaskSummary {
  readonly task: string;
  readonly title: Bilingual;
  readonly isOpened: boolean;
  readonly isSolved: boolean;
  readonly missed: readonly {
    readonly goal: string;
    readonly text: Bilingual<readonly Span[]>;
    readonly at: number | undefined;
  }[];
}

/** @param score is undefined if the learner did not open the task. */
export function taskSummaryOf(task: Task, score: TaskScore | undefined): TaskSummary {
  const { en, zh } = taskInEdition(task, score?.edition).module.words;
  return {
    task: task.id,
    title: { en: en.title, zh: zh.title },
    isOpened: score !== undefined,
    isSolved: score?.points === task.points,
    missed: (score?.goals ?? [])
      .filter(({ isMet }) => !isMet)
      .map(({ id: goal, moment }) => ({
        goal,
        text: {
          en: en.steps[taskStep]?.goals[goal] ?? [],
          zh: zh.steps[taskStep]?.goals[goal] ?? [],
        },
        at: moment?.at,
      })),
  };
}

/** Returns the texts of a task as those of a step, from the summaries of all learners. */
export function wordsOfTask(summaries: readonly TaskSummary[]): Bilingual<StepWords> {
  const inLanguage = (language: keyof Bilingual): StepWords => ({
    task: [{ text: [summaries[0]?.title[language] ?? ''] }],
    goals: Object.fromEntries(
      summaries.flatMap(({ missed }) => missed.map(({ goal, text }) => [goal, text[language]])),
    ),
    ...{ fails: {}, hints: {}, cues: {}, notes: {}, done: [] },
  });
  return { en: inLanguage('en'), zh: inLanguage('zh') };
}
