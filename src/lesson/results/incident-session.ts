/** Checks that a handed-in session played the incident that it names. */
import { isDeepEqual } from '../../api/equal.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { Lesson } from '../lesson.ts';
import { inputsAtBegin } from '../lesson-visitors.ts';
import { setupInputs, stepSetupInputs } from '../setup-inputs.ts';

/** Times in a session are rounded. */
const toleranceMs = 1;

/**
 * Whether a session has exactly the setup of its step edition, begins after it, and leaves its visitors alone.
 * Otherwise a shop that never broke would meet the goals.
 */
export function isIncidentIntact(session: SessionFile, lesson: Lesson): boolean {
  const [step] = lesson.steps;
  const [prepare, begin, ...moves] = session.lesson?.moves ?? [];
  if (!step?.setup || prepare?.move.do !== 'setup' || begin?.move.do !== 'begin') return false;
  const setup = step.earlierSetups?.[(begin.move.edition ?? 1) - 1] ?? step.setup;
  const inputs = session.inputs.filter(
    ({ input }) => input.type !== 'resize' && input.type !== 'revision',
  );
  const expected = [
    ...setupInputs(lesson, inputs[0]?.at ?? 0),
    ...stepSetupInputs(setup, prepare.at),
    ...inputsAtBegin(lesson, step.id).map((input) => ({ at: begin.at, input })),
  ];
  const waits = (setup.run ?? []).map((action) => ('waitMs' in action ? action.waitMs : 0));
  return (
    begin.at >= waits.reduce((sum, ms) => sum + ms, prepare.at) &&
    expected.every(
      ({ at, input }, i) =>
        Math.abs(at - (inputs[i]?.at ?? 0)) < toleranceMs && isDeepEqual(input, inputs[i]?.input),
    ) &&
    moves.every(({ move }) => move.do === 'give-up') &&
    inputs
      .slice(expected.length)
      .every(({ at, input }) => at >= begin.at && input.type !== 'visitors')
  );
}
