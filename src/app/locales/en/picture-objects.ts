import type { Wording } from '../../../lib/picture/phrase.ts';
import type { ObjectsWords } from '../../../lib/picture/words/objects.ts';

export const messages: Wording<ObjectsWords> = {
  title: 'Objects',
};
