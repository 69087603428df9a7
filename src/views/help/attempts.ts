/** Tells attempts at a task from looking around. */
import { isLooking } from '../../lesson/goals/read-only-commands.ts';
import type { UserAction } from '../observer/user-actions.ts';

export const isChange = ({ type, hasChanged }: UserAction): boolean =>
  type === 'line' ? hasChanged === true : type !== 'visit';

/** A line that failed or had no effect is an attempt too, unless it was meant to look. */
export const isAttempt = (action: UserAction): boolean =>
  action.type !== 'line' || isChange(action) || !isLooking(action.text);
