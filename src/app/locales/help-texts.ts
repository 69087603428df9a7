import { messages as english } from './en/help-texts.ts';
import { translated } from './i18n.svelte.ts';

export const helpTexts = translated(
  english,
  import.meta.glob('./*/help-texts.ts', { eager: true }),
);
