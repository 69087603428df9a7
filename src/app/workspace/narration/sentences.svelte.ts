/** The narration's sentences in the page's language. They are loaded with the narration. */
import { i18n } from '../../words/index.svelte.ts';
import { reasonText } from '../../words/reason-text.ts';
import { createSentences } from '../../words/narration.en.ts';
import type { NarrationSentences } from '../../words/narration.ts';

const english = createSentences(reasonText);
const chinese = $derived(i18n.chinese?.createSentences(reasonText));

export const sentences = {
  /** The function that builds the sentence for each type of activity. */
  get current(): NarrationSentences {
    return chinese ?? english;
  },
};
