/** `npm run test:release [-- PART… --seeds=FIRST-LAST]` runs all the checks that CI runs in turns. */
import { ensureBrowser } from './browsers.mjs';
import { fail, installPackages } from './set-up.mjs';
import { runSteps } from './testing/run-steps.mjs';
import { whole } from './testing/shares.mjs';
import { slowChecks } from './testing/slow-checks.mjs';
import { withBuilds } from './testing/steps.mjs';
import { printTimes, reportFailures } from './testing/summary.mjs';

const words = process.argv.slice(2);
const seedsOption = words.find((word) => word.startsWith('--seeds'));

/** Returns the first and the last seed of the option. */
function parseSeeds(option) {
  const [, first, last] = /^--seeds=(\d{1,9})-(\d{1,9})$/.exec(option)?.map(Number) ?? [];
  if (!(first <= last)) fail('Give the seeds as a range, such as --seeds=1001-1300.');
  return [first, last];
}

const seeds = seedsOption && parseSeeds(seedsOption);

const partOf = ({ name, part = name }) => part;
const allNames = [...new Set(slowChecks.map(partOf))];
const chosen = new Set(words.filter((word) => word !== seedsOption));
const names = chosen.size > 0 ? [...chosen] : allNames;
const runsAnyOf = (...some) => some.some((name) => names.includes(name));
const unknown = names.find((name) => !allNames.includes(name));
if (unknown !== undefined)
  fail(`Unknown part "${unknown}". The parts are: ${allNames.join(', ')}.`);
if (seeds && !runsAnyOf('chaos', 'page')) fail('Only the parts chaos and page take --seeds.');

installPackages();
if (runsAnyOf('browser', 'tabs', 'page')) ensureBrowser('chromium');

await import('./register-strip-types.mjs');
const checks = names.flatMap((name) => slowChecks.filter((check) => partOf(check) === name));
const steps = await Promise.all(checks.map((check) => check.steps(whole, seeds)));
const results = await runSteps(withBuilds(steps.flat()));
printTimes('The steps', results);
reportFailures(results);
