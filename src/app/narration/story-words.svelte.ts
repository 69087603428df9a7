/** The sentences of the story in the language of the page; they come with the story. */
import { words } from '../words/index.svelte.ts';
import { reasonText } from '../words/reason-text.ts';
import { storyIn } from '../words/story.en.ts';
import type { StoryWords } from '../words/story.ts';

const english = storyIn(reasonText);
const chinese = $derived(words.chinese?.storyIn(reasonText));

export const sentences = {
  /** What each kind of activity is called in a sentence. */
  get now(): StoryWords {
    return chinese ?? english;
  },
};
