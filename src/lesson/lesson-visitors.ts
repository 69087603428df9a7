/** The visitors that a lesson sends itself. Goals count only these. */
import { parseIncidentId } from '../lib/incident-name.ts';
import type { CountPeriod, VisitorsInput, VisitorTarget } from '../lib/traffic/visitors.ts';
import type { Lesson, ScriptedFault, Setup, SetupAction, Visitors } from './lesson.ts';
import { worldByName } from '../world/definition.ts';
import { visitorsInput } from './visitors-action.ts';
import { visitorStreamId } from '../lib/traffic/visitor-input.ts';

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

/** Returns the period that starts with a step or with its setup. */
export const countPeriodOf = (
  lesson: Lesson,
  step: string | undefined,
  since: number,
): CountPeriod => ({
  scope: step === undefined ? 'session' : parseIncidentId(lesson.id) ? 'incident' : 'step',
  since,
  targets: scriptedVisitors(lesson, step).map(({ to }) => visitorStreamId(to)),
});

/** Returns the targets that the learner cannot change in a step. Demos and sandboxes have none. */
export function lockedTargets(lesson: Lesson, step: string | undefined): VisitorTarget[] {
  if (lesson.kind === 'demo' || lesson.kind === 'sandbox') return [];
  const byId = new Map(scriptedVisitors(lesson, step).map(({ to }) => [visitorStreamId(to), to]));
  return [...byId.values()];
}

/** Whether a step lets the learner make this change of visitors. */
export function allowsVisitors(
  { to, rate }: Visitors,
  lesson: Lesson,
  step: string | undefined,
): boolean {
  const id = visitorStreamId(to, worldByName(lesson.world.name)?.clusters?.[0]?.name);
  // Further visitors could use up the rate that a scripted spike needs.
  return lockedTargets(lesson, step).every((own) => rate === 0 && visitorStreamId(own) !== id);
}

/** Returns the inputs that are entered at the time of a step's `begin` move, just before it. */
export function inputsAtBegin({ setup, steps }: Lesson, step: string): VisitorsInput[] {
  const index = steps.findIndex(({ id }) => id === step);
  return [index === 0 ? setup : undefined, steps[index]?.setup]
    .flatMap((each) => each?.visitors ?? [])
    .map(visitorsInput);
}
