import type { Wording } from '../../../lib/picture/phrase.ts';
import type { PodWords } from '../../../lib/picture/words/pod.ts';

export const messages: Wording<PodWords> = {
  title: 'Pod 内部',
};
