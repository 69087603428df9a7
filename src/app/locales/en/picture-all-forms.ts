import type { Wording } from '../../../lib/picture/phrase.ts';
import type { CommonWords } from '../../../lib/picture/words/all-forms.ts';

export const messages: Wording<CommonWords> = {
  oldValue: (value) => `(was ${value})`,
  link: (from, to) => `${from} → ${to}`,
  possibleLink: (from, to) => `${from} can lead to ${to}`,
  brokenLink: (from, to) => `${from} does not reach ${to}`,
  node: 'node',
  deleted: 'deleted',
  added: 'new',
  notReady: 'not ready',
  more: (count) => `+${count} more`,
  alsoCreated: 'also created',
  notCreated: 'not created yet',
};
