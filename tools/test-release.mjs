/** `npm run test:release [-- PART… --seeds=FIRST-LAST]` runs the checks that are too slow for every commit. */
import { ensureBrowser, tryToGetJsc } from './browsers.mjs';
import { fail, installPackages } from './set-up.mjs';
import { releaseParts } from './testing/release-parts.mjs';
import { runSteps } from './testing/run-steps.mjs';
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

const allNames = Object.keys(releaseParts);
const chosen = new Set(words.filter((word) => word !== seedsOption));
const names = chosen.size > 0 ? [...chosen] : allNames;
const runsAnyOf = (...some) => some.some((name) => names.includes(name));
const unknown = names.find((name) => !allNames.includes(name));
if (unknown !== undefined)
  fail(`Unknown part "${unknown}". The parts are: ${allNames.join(', ')}.`);
if (seeds && !runsAnyOf('chaos', 'page')) fail('Only the parts chaos and page take --seeds.');

installPackages();
if (runsAnyOf('browser', 'tabs', 'page')) ensureBrowser('chromium');
if (runsAnyOf('browser')) ensureBrowser('firefox');
if (runsAnyOf('node')) tryToGetJsc();

const results = await runSteps(withBuilds(names.flatMap((name) => releaseParts[name](seeds))));
printTimes('The steps', results);
reportFailures(results);
