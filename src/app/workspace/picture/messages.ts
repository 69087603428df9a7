import { messages as englishWords } from '../../locales/en/picture-words.ts';
import { translated } from '../../locales/i18n.svelte.ts';

/** The words inside pictures. */
export const dictionary = translated(
  englishWords,
  import.meta.glob('../../locales/*/picture-words.ts', { eager: true }),
);
