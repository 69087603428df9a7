/** Reviews sessions in a worker, one at a time, and remembers the latest reviews. */
import type { RepairReview, Reviewed } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { MarkerWorker } from '../marking/marker-worker.ts';

const LIMIT_SECONDS = 300;
const MAX_REMEMBERED = 20;

const reviews = new Map<string, Promise<RepairReview>>();
let queue: Promise<unknown> = Promise.resolve();

/** Rejects if the replay fails or takes too long. Both arguments must be plain objects. */
export function requestReview(session: SessionFile, reviewed: Reviewed): Promise<RepairReview> {
  const key = JSON.stringify([session.lesson, session.inputs, session.until]);
  const known = reviews.get(key);
  if (known !== undefined) return known;
  const worker = new MarkerWorker();
  const review = queue
    .then(() => worker.call((marker) => marker.review(session, reviewed), LIMIT_SECONDS))
    .finally(() => worker.stop());
  queue = review.catch(() => reviews.delete(key));
  reviews.set(key, review);
  for (const old of [...reviews.keys()].slice(0, -MAX_REMEMBERED)) reviews.delete(old);
  return review;
}
