/** The browser's messages in the page's language. */
import { i18n } from '../../../words/index.svelte.ts';
import { type BrowserMessages, en } from './en.ts';
import { zh } from './zh.ts';

export const messages = {
  get current(): BrowserMessages {
    return i18n.language === 'zh' ? zh : en;
  },
};
