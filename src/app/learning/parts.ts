/** The places in lessons and the catalogue that exams and classes fill. */
import type { TaskName } from '../../worker/for-lessons.ts';
import type { CatalogueRoute } from '../route/route.ts';
import { Slot } from '../state/slot.svelte.ts';
import type { LazyComponent } from '../ui/lazy-component.ts';

interface LearningParts {
  /** Whether a task belongs to an exam that is running, which gets no help. */
  readonly isInRunningExam: (task: TaskName) => boolean;
  readonly examPages: LazyComponent<{ route: CatalogueRoute }>;
  readonly marksPage: LazyComponent<{ title: string }>;
  /** In a live class: the button of each top bar, and the note on work that is sent to the teacher. */
  readonly classButton?: LazyComponent;
  readonly sendingNote?: LazyComponent<{ of: 'lesson' | 'exam' }>;
}

export const learningParts = new Slot<LearningParts>();
