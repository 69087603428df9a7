import type { Wording } from '../../../lib/picture/phrase.ts';
import type { PlacementWords } from '../../../lib/picture/words/placement.ts';

export const messages: Wording<PlacementWords> = {
  title: 'Nodes and Pods',
};
