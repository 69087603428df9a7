/** The browser's messages in the page's language. */
import { words } from '../../words/index.svelte.ts';
import { type BrowserMessages, en } from './en.ts';
import { zh } from './zh.ts';

export const said = {
  get now(): BrowserMessages {
    return words.language === 'zh' ? zh : en;
  },
};
