import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, run } from './set-up.mjs';

/** The names of the steps that have failed. If there are any, the process exits with 1. */
export const failures = [];

/** The steps keep all cores busy, so fewer garbage collections in one thread save CPU time. */
const v8Options = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=1024',
  '--single-threaded-gc',
  // Optimizing less saves CPU time too. Later versions of V8 lack the first option.
  ...(process.versions.node.startsWith('20.')
    ? ['--interrupt-budget=600000', '--max-inlined-bytecode-size-cumulative=250']
    : []),
];

const nodeArguments = (command, args) => [
  ...v8Options,
  join(root, 'node_modules', ...command.split('/')),
  ...args,
];

/** Runs a tool from node_modules under a heading. The next step runs even if this one fails. */
export function step(name, command, args) {
  const began = performance.now();
  console.log(`\n── ${name}`);
  const { status } = run(process.execPath, nodeArguments(command, args), { mayFail: true });
  end(name, status, began);
}

/**
 * Starts a step in the background, with its output in node_modules/.kubarium/NAME.log. Returns a
 * function that waits for its end and prints that output.
 */
export function begin(name, command, args) {
  const folder = join(root, 'node_modules', '.kubarium');
  mkdirSync(folder, { recursive: true });
  const log = join(folder, `${name.replaceAll(' ', '-')}.log`);
  // Use a file, because a pipe would fill up while `step` blocks this process.
  const output = openSync(log, 'w');
  const began = performance.now();
  const child = spawn(process.execPath, nodeArguments(command, args), {
    cwd: root,
    stdio: ['ignore', output, output],
  });
  closeSync(output);
  const ended = new Promise((resolve) => {
    child.on('error', resolve).on('close', (status) => resolve(status));
  });
  return async () => {
    console.log(`\n── ${name}`);
    const status = await ended;
    console.log(readFileSync(log, 'utf8').trimEnd());
    end(name, status, began);
  };
}

function end(name, status, began) {
  console.log(`   ${Math.round((performance.now() - began) / 1000)} s`);
  if (status === 0) return;
  failures.push(name);
  process.exitCode = 1;
}
