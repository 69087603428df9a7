/**
 * The script of the director's worker, its shard workers and the page's tasks, so that the browser
 * loads the simulation only once. It has no code that the extras import, because Safari would run it again.
 */
import { startWorker } from './start-worker.ts';

startWorker().catch((error: unknown) => reportError(error));
