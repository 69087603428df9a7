import { translatePhrase } from '../../../lib/picture/phrase.ts';
import { say } from '../../../lib/picture/words/diagrams.ts';
import type { DiagramKind } from '../../../worker/protocol.ts';
import { dictionary } from '../picture/messages.ts';

export const titleOf = (kind: DiagramKind): string =>
  translatePhrase(say(`title-${kind}`), dictionary.current);

/** Returns the sentence that says what to do, while there is nothing to draw. */
export const emptyTextOf = (kind: DiagramKind): string =>
  translatePhrase(say(`empty-${kind}`), dictionary.current);
