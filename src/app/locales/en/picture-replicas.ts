import type { Wording } from '../../../lib/picture/phrase.ts';
import type { ReplicasWords } from '../../../lib/picture/words/replicas.ts';

export const messages: Wording<ReplicasWords> = {
  title: 'Self-healing',
};
