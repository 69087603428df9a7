/**
 * `npm run check`, the first part of `npm test`: types, lint and formatting. Tests are not
 * type-checked.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './set-up.mjs';
import { step } from './step.mjs';

// svelte-check would keep checking its cached output for files that have been deleted.
rmSync(join(root, '.svelte-check'), { recursive: true, force: true });
const tsc = '@typescript/native/bin/tsc';
// Each further checker would work out the shared types again.
const checkOnly = ['--noEmit', '--checkers', '1'];
// The compiler and the linter's type checker are Go programs: this makes their garbage collection rarer.
process.env.GOGC ??= '300';
step('type check: simulation', tsc, ['-p', 'tsconfig.simulation.json', ...checkOnly]);
step('type check: workers, command line and tools', tsc, [
  '-p',
  'tsconfig.node.json',
  ...checkOnly,
]);
step('type check: page', 'svelte-check/bin/svelte-check', [
  '--tsgo',
  '--tsconfig',
  './tsconfig.page.json',
  '--fail-on-warnings',
  '--output',
  'human',
]);
step('lint', 'oxlint/bin/oxlint', ['--deny-warnings']);
step('formatting', 'oxfmt/bin/oxfmt', ['--check']);
