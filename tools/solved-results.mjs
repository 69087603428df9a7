/**
 * Records a solved result for every lesson, challenge, exam task, drill and cause of an incident, or
 * replays those of all releases and compares their marks. A PATTERN is a part of a result's path.
 * Existing files are never recorded again.
 */
import './register-strip-types.mjs';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { deepStrictEqual } from 'node:assert';
import { parseArgs } from 'node:util';
import { parentPort, Worker } from 'node:worker_threads';
import { fail } from './set-up.mjs';

const usage = `usage: node tools/solved-results.mjs check [PATTERN...] [--jobs N]
       node tools/solved-results.mjs record COMMIT [PATTERN...] [--jobs N]`;

const { listResults, markByReplay, readResult, sessionsFolder } =
  await import('./sessions/solved-results.ts');
const { listEntries, solve } = await import('./sessions/solve.ts');

const commands = {
  record(name) {
    const file = join(sessionsFolder, `${name}.json`);
    if (existsSync(file)) return;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${JSON.stringify(solve(name.split('/solved/')[1]))}\n`);
  },
  check(name) {
    const result = readResult(name);
    deepStrictEqual(markByReplay(result), result.mark);
  },
};

/** Returns the error message, if the command fails. */
function run({ command, name }) {
  try {
    return void commands[command](name);
  } catch (error) {
    return error.message;
  }
}

async function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { jobs: { type: 'string', default: String(availableParallelism()) } },
  });
  const [command, ...patterns] = positionals;
  const commit = command === 'record' ? patterns.shift() : undefined;
  if ((command !== 'check' && !commit) || !(Number(values.jobs) >= 1)) fail(usage);
  const all = commit ? listEntries().map((entry) => `${commit}/solved/${entry}`) : listResults();
  const unknown = patterns.find((pattern) => !all.some((name) => name.includes(pattern)));
  if (unknown !== undefined) fail(`No result matches "${unknown}".`);
  const names = all.filter(
    (name) => patterns.length === 0 || patterns.some((pattern) => name.includes(pattern)),
  );
  const queue = names.values();
  const failed = [];
  async function runThread() {
    const worker = new Worker(new URL(import.meta.url));
    for (const name of queue) {
      worker.postMessage({ command, name });
      const [error] = await once(worker, 'message');
      if (error !== undefined) failed.push(name);
      console.log(error === undefined ? `ok      ${name}` : `FAILED  ${name}: ${error}`);
    }
    await worker.terminate();
  }
  await Promise.all(Array.from({ length: Math.min(Number(values.jobs), names.length) }, runThread));
  const outcome = commit ? 'are recorded' : 'have the same mark';
  console.log(`${names.length - failed.length} of ${names.length} results ${outcome}`);
  if (failed.length > 0) fail(`Failed: ${failed.join(', ')}`);
}

if (parentPort === null) await main();
else parentPort.on('message', (job) => parentPort.postMessage(run(job)));
