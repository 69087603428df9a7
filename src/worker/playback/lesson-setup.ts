/** Runs the setup of a lesson or step. Setup consists of ordinary inputs, so sessions replay it. */
import { isDeepEqual } from '../../api/equal.ts';
import { type Ms, minute } from '../../kernel/index.ts';
import type { Engine } from '../engine.ts';
import { type AdvanceOptions, advanceInSlices } from './advance-in-slices.ts';
import { isMove, mergeEntries, type TimelineEntry } from '../../session/timeline-entry.ts';
import type { Lesson, LessonMove, Setup } from '../protocol.ts';
import type { Timeline } from './timeline.ts';
import { allStepsOf, beginMove } from '../../lesson/results/editions.ts';
import { setupInputs, stepSetupLimit, stepSetupInputs } from '../../lesson/setup-inputs.ts';
import { withEarlierValues } from '../../lesson/earlier-values.ts';
import { inputsAtBegin } from '../../lesson/lesson-visitors.ts';
import type { WorldDefinition } from '../../world/index.ts';

/** The timeout for a lesson's setup, in simulated time. */
export const lessonSetupLimit: Ms = 15 * minute;
/** The interval for checking whether setup has finished. */
export const pollInterval: Ms = 100;

/** Whether the learner has started a step that still exists in this version of the lesson. */
export const hasStartedLesson = (inputs: readonly TimelineEntry[], lesson: Lesson): boolean =>
  inputs.some((played) => {
    const move = isMove(played) ? played.move : undefined;
    return move?.do === 'begin' && allStepsOf(lesson).some(({ id }) => id === move.step);
  });

/** Records the inputs that set up a new session's lesson, if it has one. */
export function recordLessonSetup(
  { lesson, current }: Timeline,
  { release }: WorldDefinition,
): void {
  const own = lesson && withEarlierValues(lesson, lesson.world, release);
  if (own !== undefined) current.inputs.push(...setupInputs(own, current.until));
}

/** Advances until the lesson's setup has finished. */
export async function setUpLesson(engine: Engine, options: AdvanceOptions): Promise<void> {
  const end = engine.now + lessonSetupLimit;
  while (engine.lesson?.isReady === false) {
    if (engine.now >= end) throw new Error('the lesson setup did not finish');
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
  const recorded = move.do === 'begin' ? beginMoveAfterSetup(timeline, move.step) : move;
  const moved = recordMove(timeline, engine.reached, recorded);
  engine.setInputs(timeline.current.inputs);
  await advanceInSlices(engine, moved, options);
}

/** Returns a step's `begin` move. A session that was saved during an earlier edition's setup keeps that edition. */
function beginMoveAfterSetup({ lesson, current }: Timeline, step: string): LessonMove {
  const { earlierSetups = [] } = lesson?.steps.find(({ id }) => id === step) ?? {};
  const index = earlierSetups.findIndex((setup) =>
    stepSetupInputs(setup, 0).every(({ input }) =>
      current.inputs.some((entry) => !isMove(entry) && isDeepEqual(entry.input, input)),
    ),
  );
  return index < 0 ? beginMove(lesson, step) : { do: 'begin', step, edition: index + 1 };
}

/** Records a move, after the visitors that start with it. Returns its time. */
export function recordMove(timeline: Timeline, reached: Ms, move: LessonMove): Ms {
  const { lesson } = timeline;
  const inputs = lesson && move.do === 'begin' ? inputsAtBegin(lesson, move.step) : [];
  const at = timeline.record(reached, (moment) => ({ at: moment, move }));
  // Use the order of a merged saved session: at equal times, inputs come before moves.
  const entries = timeline.current.inputs;
  const firstMove = entries.findIndex((entry) => entry.at === at && isMove(entry));
  entries.splice(firstMove, 0, ...inputs.map((input) => ({ at, input })));
  return at;
}

/** Returns whether the step can begin. An interrupted setup continues with the next `begin`. */
async function setUpStep(
  engine: Engine,
  timeline: Timeline,
  step: string,
  options: AdvanceOptions,
): Promise<boolean> {
  const { release } = engine.observer.definition;
  const own = timeline.lesson && withEarlierValues(timeline.lesson, timeline.lesson.world, release);
  const setup = own && allStepsOf(own).find(({ id }) => id === step)?.setup;
  const { lesson } = engine;
  if (setup === undefined || lesson === undefined) return true;
  // A second click on Next must not run it again.
  if (lesson.view.step === step) return false;
  if (!lesson.isPreparing(step)) recordStepSetup(engine, timeline, step, setup);
  const end = engine.now + stepSetupLimit;
  do {
    const hasArrived = await advanceInSlices(engine, engine.now + pollInterval, options);
    if (!hasArrived) return false;
    timeline.reach(engine.now);
  } while (!lesson.isPrepared && engine.now < end);
  return true;
}

/** Records the inputs and the move that start a step's setup. */
export function recordStepSetup(
  engine: Engine,
  timeline: Timeline,
  step: string,
  setup: Setup,
): void {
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
