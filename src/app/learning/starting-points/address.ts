/** The address of a starting point: `#start=NAME`. */
import { type StartingPoint, startingPoints } from '../../../lib/starting-points.ts';
import type { Notice } from '../../ui/notice.ts';
import { messages } from './messages.ts';

/** Returns the starting point that a fragment names, or a notice that there is none. */
export function parseStart(name: string): StartingPoint | Notice {
  const text = messages.current.unknown(name.slice(0, 40), startingPoints.join(', '));
  return startingPoints.find((start) => start === name.toLowerCase()) ?? { text, kind: 'bad' };
}
