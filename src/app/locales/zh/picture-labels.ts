import type { Wording } from '../../../lib/picture/phrase.ts';
import type { LabelsWords } from '../../../lib/picture/words/labels.ts';

export const messages: Wording<LabelsWords> = {
  title: '标签',
};
