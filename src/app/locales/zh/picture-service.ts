import type { Wording } from '../../../lib/picture/phrase.ts';
import type { ServiceWords } from '../../../lib/picture/words/service.ts';

export const messages: Wording<ServiceWords> = {
  title: 'Service',
};
