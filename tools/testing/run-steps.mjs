/** Runs the steps of the test commands. A step that fails does not stop the others. */
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { root } from '../set-up.mjs';
import { nodeFlags } from './v8-flags.mjs';

const ownFlags = nodeFlags();

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string[]} args a script's path in the repository, and its arguments.
 * @property {Record<string, string>} [env] additional environment variables.
 * @property {string} [node] the path of the Node that runs it, if not this one.
 * @property {Step} [after] an earlier step that must have ended.
 * @property {boolean} [usesAllCores] whether it has its own workers, and so runs alone.
 */

/** @typedef {{ name: string, seconds: number, hasPassed: boolean }} StepResult */

/**
 * Starts the steps in order, at most one for each core. While a step waits for the one that it
 * needs, later ones may use the free cores.
 * @param {Step[]} steps
 * @returns {Promise<StepResult[]>} in the order in which they ended.
 */
export async function runSteps(steps, cores = availableParallelism()) {
  const results = [];
  const running = new Map();
  const waiting = new Set(steps);
  const isReady = ({ after }) => !waiting.has(after) && !running.has(after);
  while (waiting.size > 0) {
    const step = [...waiting].find((each) => each.usesAllCores || isReady(each));
    if (step === undefined || running.size >= (step.usesAllCores ? 1 : cores)) {
      await Promise.race(running.values());
      continue;
    }
    waiting.delete(step);
    console.log(`── ${step.name}: started ${describeProgress(results)}`);
    const ended = runStep(step).then((result) => {
      running.delete(step);
      return results.push(result);
    });
    running.set(step, ended);
    if (step.usesAllCores) await ended;
  }
  await Promise.all(running.values());
  return results;
}

/** A run that is cut off prints no summary, so each step's first line has the time and the failures. */
function describeProgress(results) {
  const failed = results.filter(({ hasPassed }) => !hasPassed).map(({ name }) => name);
  const time = `after ${Math.round(process.uptime())} s`;
  return failed.length === 0 ? time : `${time}; FAILED so far: ${failed.join('; ')}`;
}

/** Runs one step. If others may run beside it, its output is printed when it ends. */
async function runStep({ name, args, env, node = process.execPath, usesAllCores }) {
  const startedAt = performance.now();
  const child = spawn(node, node === process.execPath ? [...ownFlags, ...args] : args, {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: usesAllCores ? 'inherit' : ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text) => (output += text));
  child.on('error', ({ message }) => (output += message));
  const hasPassed = (await new Promise((resolve) => child.on('close', resolve))) === 0;
  const seconds = Math.round((performance.now() - startedAt) / 1000);
  console.log(`── ${name}: ${hasPassed ? 'passed' : 'FAILED'} in ${seconds} s`);
  if (output.trim() !== '') console.log(`${output.trimEnd()}\n`);
  return { name, seconds, hasPassed };
}
