/**
 * The fewest actions that solve each step: out of the solutions, never written by hand. `lesson check`
 * compares it with what they change when they are played.
 */
import { isReadOnlyCommand } from '../read-only-commands.ts';
import type { PlacedAction, Proofs } from './proofs.ts';

/** By step. */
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

/** Files in one's own home change no cluster. */
const isChanging = (action: PlacedAction): boolean => {
  if ('fault' in action) return true;
  if (!('command' in action)) return false;
  return /\b(kubectl|ssh|ipmitool)\b/.test(action.command) && !isReadOnlyCommand(action.command);
};
