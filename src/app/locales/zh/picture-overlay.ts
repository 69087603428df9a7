import type { Wording } from '../../../lib/picture/phrase.ts';
import type { OverlayWords } from '../../../lib/picture/words/overlay.ts';

export const messages: Wording<OverlayWords> = {
  title: '覆盖网络',
};
