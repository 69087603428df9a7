/** Finds the command that most likely caused the loss of a goal. */
import { type CommandHistory, labelOf, type TypedCommand } from '../../trace/command-history.ts';
import type { Moment } from './score.ts';

/** Returns the last command that changed something up to a time. */
export function lastChange(history: CommandHistory, until: number): Moment['line'] {
  // A file that is being written is reported as changed a little later, when its writer ends.
  const timeOf = ({ at, changedAt }: TypedCommand): number => {
    const first = Math.min(...Object.values(changedAt));
    return at <= until && first < until + 1_000 ? first : -1;
  };
  const found = history.all
    .filter((command) => timeOf(command) >= 0)
    .sort((a, b) => timeOf(a) - timeOf(b))
    .at(-1);
  return found && { at: found.at, text: labelOf(found) };
}
