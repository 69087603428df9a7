/** Decides which notes the console shows during a lesson, a challenge or an exam. */
import type { ConsoleNoteRecord } from '../host/notes/note-record.ts';
import type { LessonKind } from '../lesson/lesson.ts';
import { isSimplification } from '../lib/notes/format.ts';

/**
 * A limit of Kubarium is never the fault to be found, so it is always shown. A simplification is shown
 * where the learner is taught, and not tested. Any other note could reveal the fault.
 */
export const isNoteShown = ({ id, quote, runaway }: ConsoleNoteRecord, kind: LessonKind): boolean =>
  kind === 'sandbox' ||
  quote !== undefined ||
  runaway !== undefined ||
  (isSimplification(id) && (kind === 'lesson' || kind === 'demo'));
