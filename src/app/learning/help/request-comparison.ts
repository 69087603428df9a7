/** Compares the open session with a solution, in a worker. */
import { type Comparison, upTo } from '../../../worker/for-lessons.ts';
import { world } from '../../state/world.svelte.ts';
import { loadLesson, loadSolutions } from '../library/lessons.ts';
import { TaskWorker } from '../../state/connection/task-worker.ts';

const LIMIT_SECONDS = 120;

let running: TaskWorker | undefined;
let latest: { readonly key: string; readonly comparison: Comparison } | undefined;

/** Ends a comparison that is still running. Unchanged work is not compared again. */
export async function requestComparison(): Promise<Comparison> {
  const { now } = world;
  const whole = await world.director?.export();
  if (whole?.lesson === undefined) return { is: 'nothing' };
  const session = upTo(whole, now);
  const met = world.lesson?.goals.map(({ isMet }) => isMet);
  const key = JSON.stringify([session.lesson, session.inputs, met]);
  if (latest?.key === key) return latest.comparison;
  const { id } = whole.lesson;
  const [module, solutions] = await Promise.all([loadLesson(id), loadSolutions(id)]);
  running?.stop();
  const worker = (running = new TaskWorker());
  const comparison = await worker
    .call<Comparison>((marker) => marker.compare(session, { module, solutions }), LIMIT_SECONDS)
    .finally(() => worker.stop());
  latest = { key, comparison };
  return comparison;
}
