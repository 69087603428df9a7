/** The guesses and mistakes in each step of a handed-in session, as plain JSON. A replay finds them. */
import type { CommandError } from './command-errors.ts';

export interface StepSummary {
  readonly step: string;
  /** Simulated ms, as are all times here. Absent if the step was done before a working cluster replaced it. */
  readonly begunAt?: number;
  readonly solvedAt?: number;
  /** The edition of its goals, if it is not the newest. */
  readonly earlierEdition?: number;
  /** The prediction's option that the learner chose, and the one that came true. */
  readonly guess?: { readonly option: string; readonly outcome?: string; readonly at?: number };
  readonly mistakes: readonly StepMistake[];
}

/** Only `line` is text that a learner typed. All else is an id of the lesson or of Kubarium. */
export type StepMistake = { readonly at?: number } & (
  | { readonly is: 'quiz'; readonly quiz: string; readonly answer: readonly string[] }
  /** A hint with `when` appeared. */
  | { readonly is: 'hint'; readonly hint: string }
  /** The help's messages about a goal: a wrong answer, a wrong setting, or that it can no longer be met. */
  | { readonly is: 'answer' | 'setting' | 'lost'; readonly goal: string }
  | { readonly is: 'command'; readonly error: CommandError; readonly line: string }
);
