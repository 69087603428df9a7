/** Reviews sessions in a worker, one at a time, and remembers the latest reviews. */
import type { RepairReview, Reviewed } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { TaskWorker } from '../../state/connection/task-worker.ts';

const LIMIT_SECONDS = 300;
const MAX_REMEMBERED = 20;

const reviews = new Map<string, RepairReview>();
let queue: Promise<unknown> = Promise.resolve();

/** Rejects if the replay fails, takes too long or is aborted. The first two arguments must be plain objects. */
export function requestReview(
  session: SessionFile,
  reviewed: Reviewed,
  signal?: AbortSignal,
): Promise<RepairReview> {
  const key = JSON.stringify([session.lesson, session.inputs, session.until]);
  const review = queue.then(async () => {
    const result = reviews.get(key) ?? (await replay(session, reviewed, signal));
    reviews.set(key, result);
    for (const old of [...reviews.keys()].slice(0, -MAX_REMEMBERED)) reviews.delete(old);
    return result;
  });
  queue = review.catch(() => undefined);
  return review;
}

function replay(
  session: SessionFile,
  reviewed: Reviewed,
  signal?: AbortSignal,
): Promise<RepairReview> {
  if (signal?.aborted) return Promise.reject(new Error('cancelled'));
  const worker = new TaskWorker();
  signal?.addEventListener('abort', () => worker.stop());
  return worker
    .call((marker) => marker.review(session, reviewed), LIMIT_SECONDS)
    .finally(() => worker.stop());
}
