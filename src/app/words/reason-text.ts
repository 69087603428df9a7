/** The simulation's reason for a write, in the language of the page. */
import type { Reason } from '../../worker/protocol.ts';
import { words } from './index.svelte.ts';
import { reasonInEnglish } from './reasons.en.ts';

export const reasonText = (because: Reason): string =>
  (words.chinese?.reasonInChinese ?? reasonInEnglish)(because);
