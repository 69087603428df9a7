/** Tells attempts at a task from looking around. */
import { isLooking } from '../../lesson/progress/hints/action-log.ts';
import type { UserAction } from '../observer/user-actions.ts';

export const isAttempt = ({ type, text, written }: UserAction): boolean =>
  type !== 'line' || written.length > 0 || !isLooking(text);

/** Whether an attempt may have changed something. A request only tests. */
export const isChange = (action: UserAction): boolean =>
  isAttempt(action) &&
  action.type !== 'visit' &&
  !/\b(curl|wget|nslookup|ping)\b/.test(action.text);
