/** The steps that check types, lint and formatting. Tests are not type-checked. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../set-up.mjs';

// The compiler and the linter's type checker are Go programs: this makes their garbage collection rarer.
const env = { GOGC: process.env.GOGC ?? '300' };

const check = (name, command) => ({ name, args: `node_modules/${command}`.split(' '), env });

// Each further checker would work out the shared types again.
const tsc = '@typescript/native/bin/tsc --noEmit --checkers 1';

/** Deletes svelte-check's cache, which would keep deleted files, and returns the steps. */
export function prepareChecks() {
  rmSync(join(root, '.svelte-check'), { recursive: true, force: true });
  return [
    check(
      'type check: page',
      'svelte-check/bin/svelte-check --tsgo --tsconfig ./tsconfig.page.json --fail-on-warnings --output human',
    ),
    check('lint', 'oxlint/bin/oxlint --deny-warnings'),
    check('type check: workers, command line and tools', `${tsc} -p tsconfig.node.json`),
    check('type check: simulation', `${tsc} -p tsconfig.simulation.json`),
    check('type check: the simulated Node.js', `${tsc} -p src/node-api`),
    check('formatting', 'oxfmt/bin/oxfmt --check'),
  ];
}
