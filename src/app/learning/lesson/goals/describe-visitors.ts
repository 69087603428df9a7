/** Puts a solution's change of visitors into words, for "Show me", the presenter and handouts. */
import { formatTarget, type Visitors } from '../../../../worker/for-lessons.ts';
import { messages } from '../messages.ts';

export const describeVisitors = ({ to, rate }: Visitors): string =>
  messages.current.showVisitors(formatTarget(to), rate);
