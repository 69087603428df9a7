/** The places in lessons and the catalogue that exams and classes fill. */
import type { ExamFile, TaskName } from '../../worker/for-lessons.ts';
import type { CatalogueRoute } from '../route/route.ts';
import { Slot } from '../state/slot.svelte.ts';
import type { LazyComponent } from '../ui/lazy-component.ts';

export interface ExamAttempt {
  readonly file: ExamFile;
  /** The earned part of the points, from 0 to 1. Undefined until every task has been judged. */
  readonly share: number | undefined;
}

/** The stored exams and practice sets. */
export interface ExamStore {
  /** Returns the learner's own finished attempts, the oldest first. */
  listAttempts(exam: string, seed: number): Promise<ExamAttempt[]>;
  isRunning(exam: string, seed: number): boolean;
  /** Returns a function that stops watching. */
  watchResults(listener: () => void): () => void;
  /** Stores an untrusted file as the learner's own. Returns false if it was left out. */
  importResult(json: unknown): Promise<boolean>;
}

interface LearningParts {
  /** Whether a task belongs to an exam that is running, which gets no help. */
  readonly isInRunningExam: (task: TaskName) => boolean;
  readonly examPages: LazyComponent<{ route: CatalogueRoute }>;
  readonly examStore: () => Promise<ExamStore>;
  readonly plansPage: LazyComponent<{ title: string }>;
  readonly marksPage: LazyComponent<{ title: string }>;
  /** In a live class: the button of each top bar, and the note on work that is sent to the teacher. */
  readonly classButton?: LazyComponent;
  readonly sendingNote?: LazyComponent<{ of: 'lesson' | 'exam' }>;
}

export const learningParts = new Slot<LearningParts>();
