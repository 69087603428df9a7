/** The visitors that a lesson sends itself. Goals count only these. */
import type { VisitorsInput, VisitorTarget } from '../lib/visitors.ts';
import type { Lesson, ScriptedFault, Setup, SetupAction, Visitors } from './lesson.ts';
import { worldByName } from '../world/definition.ts';
import { visitorsInput } from './visitors-action.ts';
import { visitorStreamId } from '../lib/visitor-input.ts';

const visitorsIn = (actions: readonly (SetupAction | ScriptedFault)[] = []): Visitors[] =>
  actions.flatMap((action) => ('visitors' in action ? action.visitors : []));

const visitorsOfSetup = (setup: Setup | undefined): Visitors[] =>
  visitorsIn(setup?.run).concat(setup?.visitors ?? []);

/** Returns the visitors of the setups and faults up to a step, in order; without a step, of the lesson's setup. */
export const scriptedVisitors = ({ setup, steps }: Lesson, step?: string): Visitors[] => [
  ...visitorsOfSetup(setup),
  ...steps
    .slice(0, steps.findIndex(({ id }) => id === step) + 1)
    .flatMap((each) => [...visitorsOfSetup(each.setup), ...visitorsIn(each.faults)]),
];

/** Returns the lesson's targets in a step, by key. Demos and sandboxes leave theirs to the user. */
function ownTargets(lesson: Lesson, step: string | undefined): Map<string, VisitorTarget> {
  if (lesson.kind === 'demo' || lesson.kind === 'sandbox') return new Map();
  return new Map(scriptedVisitors(lesson, step).map(({ to }) => [visitorStreamId(to), to]));
}

/** Returns the targets whose rate the learner cannot change in a step. */
export const lockedTargets = (lesson: Lesson, step: string | undefined): VisitorTarget[] =>
  lesson.steps.find(({ id }) => id === step)?.visitorRate === 'adjustable'
    ? []
    : [...ownTargets(lesson, step).values()];

/**
 * Returns the input for a learner's change of visitors, or undefined if the step forbids it. The
 * lesson's targets keep their port, host and paths.
 */
export function permittedVisitors(
  { to, rate }: Visitors,
  lesson: Lesson,
  step: string | undefined,
): VisitorsInput | undefined {
  const defaultCluster = worldByName(lesson.world.name)?.clusters?.[0]?.name;
  const own = ownTargets(lesson, step).get(visitorStreamId(to, defaultCluster));
  // Further visitors could use up the rate that a scripted spike needs.
  if (lockedTargets(lesson, step).length > 0 && (own !== undefined || rate > 0)) return undefined;
  return visitorsInput({ to: own ?? to, rate });
}

/** Returns the inputs that are entered at the time of a step's `begin` move, just before it. */
export function inputsAtBegin({ setup, steps }: Lesson, step: string): VisitorsInput[] {
  const index = steps.findIndex(({ id }) => id === step);
  return [index === 0 ? setup : undefined, steps[index]?.setup]
    .flatMap((each) => each?.visitors ?? [])
    .map(visitorsInput);
}
