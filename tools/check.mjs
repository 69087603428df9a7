/** `npm run check`, a part of `npm test`: types, lint and formatting. */
import { prepareChecks } from './testing/checks.mjs';
import { runSteps } from './testing/run-steps.mjs';
import { reportFailures } from './testing/summary.mjs';

reportFailures(await runSteps(prepareChecks()));
