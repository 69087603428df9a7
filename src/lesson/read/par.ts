/**
 * Derives the par of each step from the solutions: the fewest actions that solve it. The solutions
 * have not run, so a line counts unless its text shows that it leaves the cluster as it is.
 */
import { isReadOnlyLine, splitCommands } from '../goals/read-only-commands.ts';
import type { PlacedAction, Proofs } from './proofs.ts';

/** The par of each step, by id. */
export type Par = Readonly<Record<string, number>>;

export function parOf({ solutions }: Pick<Proofs, 'solutions'>): Par {
  const par: Record<string, number> = {};
  for (const solution of Object.values(solutions)) {
    for (const [step, actions] of Object.entries(solution)) {
      const count = actions.filter(isChanging).length;
      par[step] = Math.min(par[step] ?? Infinity, count);
    }
  }
  return par;
}

/** Matches the commands that change only the laptop's files or its shell. */
const localCommand =
  /^(sed|yq|tee|printf|cp|mv|rm|mkdir|touch|chmod|tar|openssl|export|alias|git(?!.* push)|helm (repo|create|pull)|kubectl config)\b|^\w+=\S*$| --dry-run(?!=none)/;
const hereDocument = /<<-? *['"]?(\w+)['"]?(.*)\n[^]*?\n\1$/gm;

function isChanging(action: PlacedAction): boolean {
  if (!('command' in action)) return 'fault' in action;
  return splitCommands(action.command.replace(hereDocument, '$2')).some(
    (command) =>
      !localCommand.test(command) && !isReadOnlyLine(command.replace(/>>? *[^\s"']+ *$/, '')),
  );
}
