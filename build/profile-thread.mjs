/** Types commands into the director's worker. Posts its first update and each command's code coverage. */
import { Session } from 'node:inspector/promises';
import { runInThisContext } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import { autosave, open, type } from './worker-driver.mjs';

const { code, commands } = workerData;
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
for (const [index, command] of commands.entries()) {
  // The page opens at the pace `explain`. A minute includes all that the cluster does periodically.
  const output = await (index === 0 ? type(command, 60_000, 'explain') : type(command, 10_000));
  await autosave();
  measurements.push({ output, ranges: await takeRanges() });
}
parentPort.postMessage({ opening, measurements });
