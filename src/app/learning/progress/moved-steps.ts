/** Retired last tasks that became lessons of their own. Whoever solved such a task has finished its new lesson. */
import { type ReachedSteps, stepsIn } from './stored-progress.ts';

interface MovedStep {
  readonly from: string;
  readonly step: string;
  readonly to: string;
}

const movedSteps: readonly MovedStep[] = [
  { from: 'your-first-manifest', step: 'your-turn', to: 'your-first-service' },
];

export const solvedMovedSteps = (steps: ReachedSteps): MovedStep[] =>
  movedSteps.filter(({ from, step }) => stepsIn(steps, from).includes(step));

export const withoutSteps = (steps: ReachedSteps, removed: readonly MovedStep[]): ReachedSteps =>
  Object.fromEntries(
    Object.entries(steps).map(([lesson, ids]) => [
      lesson,
      ids.filter((id) => !removed.some(({ from, step }) => from === lesson && step === id)),
    ]),
  );
