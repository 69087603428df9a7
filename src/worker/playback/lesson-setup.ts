/** Runs the setup of a lesson or step. Setup consists of ordinary inputs, so sessions replay it. */
import { type Ms, minute } from '../../kernel/index.ts';
import { setupRun } from '../../lesson/progress.ts';
import type { Engine } from '../engine.ts';
import { type AdvanceOptions, advanceInSlices } from './advance-in-slices.ts';
import {
  isMove,
  mergeEntries,
  nextInputTime,
  type TimelineEntry,
} from '../../session/timeline-entry.ts';
import { type Lesson, type LessonMove, type Setup, type TimedInput, faultOf } from '../protocol.ts';
import type { Timeline } from './timeline.ts';

/** The timeout for a lesson's setup, in simulated time. */
const lessonSetupLimit: Ms = 15 * minute;
/** The timeout for a step's setup. The step then starts anyway: the cluster may be broken. */
export const stepSetupLimit: Ms = 10 * minute;
/** The interval for checking whether setup has finished. */
const pollInterval: Ms = 100;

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
    } else faults.push({ at: at + waited, input: { type: 'fault', fault: faultOf(action.fault) } });
  }
  // A step always gets a script, because its exit signals that the setup has run.
  if (script.length === 0 && !isStep) return [...files, ...faults];
  const input = { type: 'script', run: setupRun, script: script.join('\n') || 'true' } as const;
  return [...files, { at, input }, ...faults];
}

/** Whether the learner has started a step that still exists in this version of the lesson. */
export const hasStartedLesson = (inputs: readonly TimelineEntry[], { steps }: Lesson): boolean =>
  inputs.some((played) => {
    const move = isMove(played) ? played.move : undefined;
    return move?.do === 'begin' && steps.some(({ id }) => id === move.step);
  });

/** Advances until the lesson's setup has finished. */
export async function setUpLesson(engine: Engine, options: AdvanceOptions): Promise<void> {
  const end = engine.now + lessonSetupLimit;
  while (engine.lesson?.isReady === false) {
    if (engine.now >= end) throw new Error('the lesson does not get to its beginning');
    if (!(await advanceInSlices(engine, engine.now + pollInterval, options))) return;
  }
}

/** Records a learner's move and plays up to it. A step's setup runs before its `begin`. */
export async function playMove(
  engine: Engine,
  timeline: Timeline,
  move: LessonMove,
  options: AdvanceOptions,
): Promise<void> {
  if (move.do === 'begin' && !(await setUpStep(engine, timeline, move.step, options))) return;
  const moved = timeline.record(engine.reached, (at) => ({ at, move }));
  engine.setInputs(timeline.current.inputs);
  await advanceInSlices(engine, moved, options);
}

/** Returns whether the step can begin. An interrupted setup continues with the next `begin`. */
async function setUpStep(
  engine: Engine,
  timeline: Timeline,
  step: string,
  options: AdvanceOptions,
): Promise<boolean> {
  const setup = timeline.lesson?.steps.find(({ id }) => id === step)?.setup;
  const { lesson } = engine;
  if (setup === undefined || lesson === undefined) return true;
  // A second click on Next must not run it again.
  if (lesson.view.step === step) return false;
  if (!lesson.isPreparing(step)) {
    const move = { do: 'setup', step } as const;
    const at = timeline.record(engine.reached, (moment) => ({ at: moment, move }));
    // Use the order of a merged saved session: at equal times, inputs come before moves.
    timeline.current.inputs.splice(
      -1,
      1,
      ...mergeEntries(stepSetupInputs(setup, at), [{ at, move }]),
    );
    engine.setInputs(timeline.current.inputs);
  }
  const end = engine.now + stepSetupLimit;
  do {
    const hasArrived = await advanceInSlices(engine, engine.now + pollInterval, options);
    if (!hasArrived) return false;
    timeline.reach(engine.now);
  } while (!lesson.isPrepared && engine.now < end);
  return true;
}
