/** The messages of the lesson panel, in the page's language. */
import { i18n } from '../../../words/index.svelte.ts';
import { en, type LessonMessages } from './en.ts';
import { zh } from './zh.ts';

export const messages = {
  get current(): LessonMessages {
    return i18n.language === 'zh' ? zh : en;
  },
};
