/** What is tried in a step to see where it leads: wrong ways, mutants, and all that the words offer. */
import type { PlacedAction, LessonSource, Reject } from '../read/index.ts';
import { actionText } from '../read/index.ts';
import { isReadOnlyCommand } from '../read-only-commands.ts';
import type { Click } from './click.ts';
import type { Look } from './witness.ts';

export interface Way {
  readonly step: string;
  readonly actions: readonly PlacedAction[];
  /** What is clicked when all of them are done. */
  readonly clicks: readonly Click[];
  /** Whoever reads along clicks only as long as the step is not solved. */
  readonly isReading?: true;
  /** Whether it leads where it should. If not, it is tried once more in a new world. */
  readonly isExpected: (seen: Look) => boolean;
}

/** Ways with the same actions are one. */
export const keyOfWay = ({ step, actions, clicks }: Way): string =>
  JSON.stringify([step, actions.map(textOfAction), clicks.map(({ words }) => words)]);

/** A action without its place. */
export const textOfAction = (action: PlacedAction): string => {
  if ('waitMs' in action) return `# ${action.waitMs} ms later`;
  if ('quiz' in action) return `# ${action.quiz}: ${action.choice.join(', ')}`;
  if ('visit' in action) return `# visit ${action.visit}`;
  if ('tell' in action) return `# ${action.tell}: ${actionText(action)}`;
  return 'write' in action ? `# ${action.write}:\n${action.text}` : actionText(action);
};

const sameNames = (one: readonly string[], other: readonly string[]): boolean =>
  one.toSorted().join() === other.toSorted().join();

export const isAsSaid = ({ fails, hint }: Reject, { isSolved, missed, advised }: Look): boolean =>
  !isSolved && sameNames(missed, fails) && advised.includes(hint);

/** The actions of a lesson's first solution: what has been done before a later step begins. */
export const firstSolution = ({
  proofs,
}: LessonSource): Readonly<Record<string, readonly PlacedAction[]>> =>
  Object.values(proofs.solutions)[0] ?? {};

/** Whether somebody who clicks all that a step offers does what its first solution does. */
export function isFirstSolution(source: LessonSource, { step, clicks, isReading }: Way): boolean {
  const doing = (all: readonly string[]): string =>
    all.filter((one) => !isReadOnlyCommand(one)).join('\n');
  const solution = (firstSolution(source)[step] ?? []).map(textOfAction);
  return isReading === true && doing(clicks.map(({ words }) => words)) === doing(solution);
}
