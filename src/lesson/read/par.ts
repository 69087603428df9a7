/**
 * Derives the par of each step from the solutions: the fewest actions that solve it. `lesson check`
 * compares it with the changes that the solutions really make.
 */
import { isReadOnlyCommand } from '../goals/read-only-commands.ts';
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

/** Whether an action changes the cluster. Editing files in the home directory does not. */
const isChanging = (action: PlacedAction): boolean => {
  if ('fault' in action) return true;
  if (!('command' in action)) return false;
  if (/\bhelm (install|upgrade|rollback|uninstall)\b|\bgit push\b/.test(action.command))
    return true;
  return (
    /\b(kubectl|ssh|ipmitool|cell (restart|power)|minikube (start|stop|delete|tunnel|addons (en|dis)able))\b/.test(
      action.command,
    ) && !isReadOnlyCommand(action.command)
  );
};
