/** The simulation's reason for a write, in the language of the page. */
import type { Reason } from '../../worker/protocol.ts';
import { i18n } from './index.svelte.ts';
import { reasonInEnglish } from './reasons.en.ts';

export const reasonText = (because: Reason): string =>
  (i18n.chinese?.reasonInChinese ?? reasonInEnglish)(because);
