#!/usr/bin/env node
/** Runs the kubarium command. Builds it first if the build is missing or older than the source. */
import module from 'node:module';
import { built, ensureBuilt } from './build.js';

// `help` and `exec` do not run the simulation. Checking its files would double their run time.
const isLight =
  /^(exec|help|-h|--help)$/.test(process.argv[2] ?? 'help') || process.argv[3] === '--help';
try {
  ensureBuilt(isLight ? 'src/cli' : 'src');
} catch (problem) {
  process.stderr.write(`kubarium: ${problem.message}\n`);
  // For `try`, 1 means that it has findings.
  process.exit(process.argv[2] === 'try' ? 2 : 1);
}
// If `run` can start from a snapshot of the booted cluster, this process exits with that one.
if (process.argv[2] === 'run') {
  const launcher = await import('../dist-node/snapshot-launcher.js');
  await launcher.runFromSnapshot(built);
}
// From Node 22.1, later commands reuse the compiled code. NODE_DISABLE_COMPILE_CACHE=1 turns this off.
module.enableCompileCache?.();
await import('../dist-node/kubarium.js');
