/** Turns the setup of a lesson or a step into inputs for its world. */
import { type Ms, minute } from '../kernel/index.ts';
import { setupRun } from './progress/progress.ts';
import { nextInputTime } from '../session/timeline-entry.ts';
import { faultInput } from './action-inputs.ts';
import type { TimedInput } from '../world/inputs/input.ts';
import type { Lesson, Setup } from './lesson.ts';

/** The timeout for a step's setup. The step then starts anyway: the cluster may be broken. */
export const stepSetupLimit: Ms = 10 * minute;

/**
 * Returns the inputs that set up a lesson: its files, and a script that runs in a separate shell so
 * that it stays out of the console's history.
 */
export const setupInputs = ({ setup }: Lesson, from: Ms): TimedInput[] =>
  inputsOfSetup(setup, nextInputTime(from), false);

/** Returns the inputs that set up a step. They keep a copy of any file that they replace. */
export const stepSetupInputs = (setup: Setup, at: Ms): TimedInput[] =>
  inputsOfSetup(setup, at, true);

function inputsOfSetup(setup: Setup, at: Ms, isStep: boolean): TimedInput[] {
  const { apply, run: actions = [], files: starters = [] } = setup;
  const files = [...starters, ...apply].map((file): TimedInput => ({
    at,
    input: { type: 'file', ...file, ...(isStep && { keepsBackup: true }) },
  }));
  const script: string[] = [];
  if (apply.length > 0)
    script.push(`kubectl apply ${apply.map(({ path }) => `-f ${path}`).join(' ')}`);
  const faults: TimedInput[] = [];
  let waited: Ms = 0;
  for (const action of actions) {
    if ('command' in action) script.push(action.command);
    else if ('waitMs' in action) {
      script.push(`sleep ${action.waitMs / 1000}`);
      waited += action.waitMs;
    } else faults.push({ at: at + waited, input: faultInput(action) });
  }
  // A step always gets a script, because its exit signals that the setup has run.
  if (script.length === 0 && !isStep) return [...files, ...faults];
  const input = { type: 'script', run: setupRun, script: script.join('\n') || 'true' } as const;
  return [...files, { at, input }, ...faults];
}
