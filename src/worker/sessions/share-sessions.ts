/** The page's task that prepares sessions for others. */
import type { Descriptions } from '../../api/open-api.ts';
import { compileLesson } from '../../lesson/goals/compiled.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { FileChoice, SharedDocument } from '../../lib/import/shared-files.ts';
import { leaveOutFiles } from '../../session/sharing/leave-out-files.ts';

export interface Sharer {
  /** @param lessons those of the document's sessions, by the sessions' ids for them. */
  leaveOutFiles(
    document: unknown,
    choice: FileChoice,
    lessons: Readonly<Record<string, Lesson>>,
  ): SharedDocument<unknown>;
}

export const createSharer = (descriptions: () => Descriptions): Sharer => ({
  leaveOutFiles(document, choice, lessons) {
    const watched = Object.entries(lessons).map(
      ([id, lesson]) => [id, compileLesson(lesson).watch?.paths ?? []] as const,
    );
    return leaveOutFiles(
      document,
      { ...choice, watched: Object.fromEntries(watched) },
      descriptions,
    );
  },
});
