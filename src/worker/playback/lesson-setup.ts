/** What a lesson does before its learner does anything: part of the history, like all else. */
import { type Ms, minute } from '../../kernel/index.ts';
import { setupRun } from '../../lesson/progress.ts';
import type { Engine } from '../engine.ts';
import { type AdvanceOptions, advanceInSlices } from './advance-in-slices.ts';
import { isMove, merge, momentAfter, type Played } from './played.ts';
import { type Lesson, type LessonMove, type Setup, type TimedInput, faultOf } from '../protocol.ts';
import type { Timeline } from './timeline.ts';

/** Simulated: longer than any setup takes that comes to its end. */
const longest: Ms = 15 * minute;
/** Simulated: after this a step begins anyway, since its learner may have broken the cluster. */
export const stepSetupLimit: Ms = 10 * minute;
/** How closely the moment is met at which everything is there. */
const stride: Ms = 100;

/**
 * Returns the inputs that set up a lesson: its files, and a script in a shell of its own, so that the
 * console remembers nothing of it.
 */
export const setupInputs = ({ setup }: Lesson, from: Ms): TimedInput[] =>
  inputsOfSetup(setup, momentAfter(from), false);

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
  // The end of its script tells a step that its setup has run.
  if (script.length === 0 && !isStep) return [...files, ...faults];
  const input = { type: 'script', run: setupRun, script: script.join('\n') || 'true' } as const;
  return [...files, { at, input }, ...faults];
}

/** Whether somebody is in it: of a step that a later release has no more, nobody knows anything. */
export const hasBegun = (inputs: readonly Played[], { steps }: Lesson): boolean =>
  inputs.some((played) => {
    const move = isMove(played) ? played.move : undefined;
    return move?.do === 'begin' && steps.some(({ id }) => id === move.step);
  });

/** Plays on until everything is there that the first step needs. */
export async function setUp(engine: Engine, going: AdvanceOptions): Promise<void> {
  const end = engine.now + longest;
  while (engine.lesson?.isReady === false) {
    if (engine.now >= end) throw new Error('the lesson does not get to its beginning');
    if (!(await advanceInSlices(engine, engine.now + stride, going))) return;
  }
}

/** Records a learner's move and plays up to it. A step's setup runs before its `begin`. */
export async function playMove(
  engine: Engine,
  timeline: Timeline,
  move: LessonMove,
  going: AdvanceOptions,
): Promise<void> {
  if (move.do === 'begin' && !(await setUpStep(engine, timeline, move.step, going))) return;
  const moved = timeline.record(engine.reached, (at) => ({ at, move }));
  engine.setInputs(timeline.current.inputs);
  await advanceInSlices(engine, moved, going);
}

/** Returns whether the step can begin. An interrupted setup continues with the next `begin`. */
async function setUpStep(
  engine: Engine,
  timeline: Timeline,
  step: string,
  going: AdvanceOptions,
): Promise<boolean> {
  const setup = timeline.lesson?.steps.find(({ id }) => id === step)?.setup;
  const { lesson } = engine;
  if (setup === undefined || lesson === undefined) return true;
  // A second click on Next must not run it again.
  if (lesson.view.step === step) return false;
  if (!lesson.isPreparing(step)) {
    const move = { do: 'setup', step } as const;
    const at = timeline.record(engine.reached, (moment) => ({ at: moment, move }));
    // In the order in which a saved session is merged: at one moment, the inputs come first.
    timeline.current.inputs.splice(-1, 1, ...merge(stepSetupInputs(setup, at), [{ at, move }]));
    engine.setInputs(timeline.current.inputs);
  }
  const end = engine.now + stepSetupLimit;
  do {
    const hasArrived = await advanceInSlices(engine, engine.now + stride, going);
    if (!hasArrived) return false;
    timeline.reach(engine.now);
  } while (!lesson.isPrepared && engine.now < end);
  return true;
}
