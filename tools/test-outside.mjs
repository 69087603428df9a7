/** `npm run test:outside -- FOLDER` runs the comparisons of tests/outside on that folder's recordings. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { installPackages } from './set-up.mjs';
import { runSteps } from './testing/run-steps.mjs';
import { vitest } from './testing/steps.mjs';
import { reportFailures } from './testing/summary.mjs';

// npm runs a script in the project's folder, not in the one where it was typed.
const folder = resolve(process.env.INIT_CWD ?? '.', process.argv[2] ?? '');
const missing = ['examples-dryrun.jsonl', 'scenarios.txt', 'man'].find(
  (name) => !existsSync(join(folder, name)),
);
if (missing) {
  console.error(
    `${folder} has no ${missing}. Usage: npm run test:outside -- FOLDER (see tests/outside/README.md)`,
  );
  process.exit(2);
}

installPackages();
const step = vitest("other projects' manifests", '--project=outside');
reportFailures(await runSteps([{ ...step, env: { OUTSIDE_FOLDER: folder } }]));
