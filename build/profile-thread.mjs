/** Runs steps in the director's worker. Posts its first update and the code coverage of each step. */
import { Session } from 'node:inspector/promises';
import { runInThisContext } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import { autosave, director, open, type } from './worker-driver.mjs';

const { code, steps } = workerData;
const filename = 'director.worker.js';

const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });

/** Returns the coverage since the last call. */
async function takeRanges() {
  const { result } = await session.post('Profiler.takePreciseCoverage');
  return result
    .find(({ url }) => url === filename)
    .functions.flatMap(({ ranges }) => ranges)
    .map(({ startOffset, endOffset, count }) => [startOffset, endOffset, count]);
}

runInThisContext(code, { filename });
const opening = await open();
await autosave();
const measurements = [];
for (const [index, { line, lesson }] of steps.entries()) {
  if (lesson !== undefined) await director.open({ lesson });
  // The page opens at the pace `explain`. A minute includes all that the cluster does periodically.
  const output = await (index === 0 ? type(line, 60_000, 'explain') : type(line, 10_000));
  await autosave();
  measurements.push({ output, ranges: await takeRanges() });
}
parentPort.postMessage({ opening, measurements });
