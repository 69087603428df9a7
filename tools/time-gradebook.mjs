/**
 * Makes a simulated class, and times its files in the built page's gradebook. Each learner takes each
 * lesson, which takes about as long as the verification; a later run reuses the sessions in `--out`.
 * With `--no-verify`, only two do, and the verification is paused.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureBrowser, findBrowser } from './browsers.mjs';
import { fail, root } from './set-up.mjs';

const usage = `usage: node tools/time-gradebook.mjs [--learners 60] [--tasks 12] [--no-verify]
  [--out test-results/gradebook] [--build dist]`;

function readArguments() {
  try {
    return parseArgs({
      options: {
        learners: { type: 'string', default: '60' },
        tasks: { type: 'string', default: '12' },
        'no-verify': { type: 'boolean', default: false },
        out: { type: 'string', default: join(root, 'test-results/gradebook') },
        build: { type: 'string', default: join(root, 'dist') },
      },
    });
  } catch (error) {
    return fail(`${error.message}\n${usage}`);
  }
}

const { values } = readArguments();
const [learners, tasks] = [Number(values.learners), Number(values.tasks)];
const isUpTo = (count, max) => Number.isInteger(count) && count >= 1 && count <= max;
if (!isUpTo(learners, 79) || !isUpTo(tasks, 12)) fail(`up to 79 learners and 12 tasks\n${usage}`);
if (!existsSync(join(values.build, 'index.html')))
  fail(`${values.build} has no page: run npm run build`);

await import('./register-strip-types.mjs');
const { makeClass } = await import('./gradebook/make-class.ts');
const { timeGradebook } = await import('./gradebook/time-page.ts');

const folder = resolve(values.out);
const verifies = !values['no-verify'];
const files = makeClass({ folder, learners, tasks, played: verifies ? learners : 2 }, (done) => {
  if (verifies) console.error(`${done} of ${learners} learners have handed in`);
});
ensureBrowser('chromium');
const wrong = await timeGradebook(files, {
  ...{ executablePath: findBrowser('chromium'), build: resolve(values.build) },
  ...{ folder, cells: learners * tasks, verifies },
});
if (wrong.length > 0) fail(`These learners have a wrong total: ${wrong.join(', ')}`);
console.log(`All ${learners} totals are right. The files are in ${folder}.`);
