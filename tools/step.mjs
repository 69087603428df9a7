import { tool } from './set-up.mjs';

/** The names of the steps that have failed. If there are any, the process exits with 1. */
export const failures = [];

/** Runs a tool from node_modules under a heading. The next step runs even if this one fails. */
export function step(name, command, args) {
  const began = performance.now();
  console.log(`\n── ${name}`);
  const { status } = tool(command, args, { mayFail: true });
  console.log(`   ${Math.round((performance.now() - began) / 1000)} s`);
  if (status === 0) return;
  failures.push(name);
  process.exitCode = 1;
}
