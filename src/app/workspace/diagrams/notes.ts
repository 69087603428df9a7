import { translatePhrase } from '../../../lib/picture/phrase.ts';
import type { DiagramView } from '../../../worker/protocol.ts';
import { describeCause } from '../../locales/describe-cause.ts';
import { guide } from '../guide.ts';
import { dictionary } from '../picture/messages.ts';

/** Returns the sentences below a diagram's picture, with code in backquotes. */
export function notesOf({ notes = [], problem }: DiagramView): string[] {
  // Where a diagnosis counts as a hint, it says only what was recorded.
  const diagnosis = guide.current.helpLevel === 'automatic' ? problem?.diagnosis : undefined;
  return [
    problem ? describeCause(diagnosis ?? problem.recorded) : '',
    ...notes.map((note) => translatePhrase(note, dictionary.current)),
  ].filter((note) => note !== '');
}
