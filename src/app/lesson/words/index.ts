/** The messages of the lesson panel, in the page's language. */
import { words } from '../../words/index.svelte.ts';
import { en, type LessonMessages } from './en.ts';
import { zh } from './zh.ts';

export const messages = {
  get current(): LessonMessages {
    return words.language === 'zh' ? zh : en;
  },
};
