/** Adds the review's verdict to a verified mark. */
import { type Mark, reviewedStepOf } from '../../../worker/for-marks.ts';
import type { LessonModule } from '../../../worker/protocol.ts';
import { loadSolutions } from '../../learning/library/lessons.ts';
import type { TaskWorker } from '../../state/connection/task-worker.ts';

/** Whether a mark still lacks its review. That takes longer than its verification, so do it after all marks. */
export const needsReview = (mark: Mark | undefined, module: LessonModule | undefined): boolean =>
  mark !== undefined &&
  module !== undefined &&
  mark.review === undefined &&
  reviewedStepOf(mark, module.lesson) !== undefined;

/** Never rejects: a review that fails or takes too long leaves the mark as it is, and says so. */
export async function withReview(
  mark: Mark,
  bytes: Uint8Array,
  module: LessonModule,
  worker: TaskWorker,
): Promise<Mark> {
  try {
    const solutions = await loadSolutions(module.lesson.id);
    const review = await worker.call(
      async (marker) => await marker.reviewResult(bytes, mark, { module, solutions }),
    );
    return { ...mark, review };
  } catch {
    return { ...mark, review: 'failed' };
  }
}
