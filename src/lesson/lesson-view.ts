/** How far a learner has come at one moment of history. Everything by id: the page has the words. */
import type { Cost, Quiz } from './lesson.ts';

export interface LessonView {
  readonly id: string;
  /** Of the whole lesson, in order. Those to come have not begun. */
  readonly steps: readonly StepView[];
  /** The step that this moment belongs to; undefined while the lesson is being set up. */
  readonly step?: string;
  /** It is only being shown: it is not the learner who solves it. */
  readonly isShown?: true;
  /** Not every command is taken now: the console asks before it hands a line over. */
  readonly isRestricted?: true;
  /** Of that step. */
  readonly goals: readonly GoalView[];
  readonly prediction?: PredictionView;
  readonly quiz?: QuizView;
  /** Of a question-only step, in order. Each is answered with the move `quiz`. */
  readonly questions?: readonly QuizView[];
  /** On request, one after the other. */
  readonly hints: readonly string[];
  /** Those that have come by themselves, the newest last. */
  readonly advice: readonly string[];
  /** Where to look: the newest that has come in this step. */
  readonly cue?: CueView;
  /** When something broke that the lesson had prepared, in any step: it was not the learner. */
  readonly troubleAt?: readonly number[];
  /** What the names in commands stand for now: `{stray}` → `web-7f8c-x2k9p`. */
  readonly names: Readonly<Record<string, string>>;
}

export interface StepView {
  readonly id: string;
  readonly begunAt?: number;
  readonly solvedAt?: number;
  /** What it has cost, once it is solved: to be compared with the par. */
  readonly effort?: Cost;
}

export interface GoalView {
  readonly id: string;
  readonly isMet: boolean;
  /** For what must hold always, or never: the moment at which it broke. */
  readonly brokenAt?: number;
  /** It holds, and counts when it has gone on until then. */
  readonly heldUntil?: number;
  /** What the learner is to type or click, and what was given last. */
  readonly asks?: 'text' | 'number' | 'object';
  readonly answer?: string | ObjectName;
  /**
   * While it is not met: what is there instead of what is wanted; of a broken one, what was there at
   * that moment. One that only has to go on holding has none.
   */
  readonly why?: Shortfall;
}

/**
 * Why a goal is not met. `actual` and `want` say it in any case, in the language of the cluster: they
 * stand for `{actual}` and `{want}` in the author's own sentence (`### fail ID`).
 */
export type Shortfall = { readonly actual: string; readonly want: string } & (
  | {
      /** Nothing of this kind (and name) is there. */
      readonly is: 'missing';
      readonly kind: string;
      readonly name?: string;
    }
  | {
      /** The object that comes nearest differs in a field: `status.readyReplicas`. */
      readonly is: 'different';
      readonly kind: string;
      readonly name: string;
      readonly field: string;
    }
  | {
      /** This object is there, and must not be. */
      readonly is: 'present';
      readonly kind: string;
      readonly name: string;
    }
  | {
      /** This part of an expression is not true; with what the names in it stand for. */
      readonly is: 'untrue';
      readonly expression: string;
      readonly values: Readonly<Record<string, string>>;
    }
  /** Requests that have come to their end, and those of them that failed. */
  | { readonly is: 'traffic'; readonly requests: number; readonly failed: number }
  /** A command that is still to be used, one that was used, too many of them. */
  | { readonly is: 'unused' | 'used' | 'too-many' }
  /** Nothing was answered yet; or something that is not right. */
  | { readonly is: 'unanswered' | 'wrong' }
  /** Another goal comes first. */
  | { readonly is: 'waiting'; readonly goal: string }
);

export interface PredictionView {
  readonly id: string;
  readonly options: readonly string[];
  /** Whether one can still guess. */
  readonly isOpen: boolean;
  /** What the learner guessed. */
  readonly answer?: string;
  /** What came true. */
  readonly outcome?: string;
}

export interface QuizView {
  readonly id: string;
  readonly type: Quiz['type'];
  /** In the order in which they are shown. */
  readonly options: readonly string[];
  /** Of `match`: what the options can be paired with, in the order in which they are shown. */
  readonly partners?: readonly string[];
  /** What was answered last, as in the move; each answer can be followed by another one. */
  readonly answer?: readonly string[];
  readonly isRight?: boolean;
  /** How many answers were given. */
  readonly tries: number;
}

export interface CueView {
  readonly id: string;
  readonly at: number;
  readonly follow?: ObjectName;
  readonly view: 'near' | 'all';
  readonly highlight: readonly ObjectName[];
  readonly speed?: number;
  /** When time is to stand still for it; that moment may be past. */
  readonly pausedAt?: number;
}

/** Something on the stage. Machines have the kind `machine`. */
export interface ObjectName {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  /** While it exists, and the API knows it. */
  readonly uid?: string;
}
