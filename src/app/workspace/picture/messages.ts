import { messages as english } from '../../locales/en/close-up.ts';
import { messages as englishWords } from '../../locales/en/picture-words.ts';
import { translated } from '../../locales/i18n.svelte.ts';

/** The words inside pictures. */
export const dictionary = translated(
  englishWords,
  import.meta.glob('../../locales/*/picture-words.ts', { eager: true }),
);

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/close-up.ts', { eager: true }),
);
