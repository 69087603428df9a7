import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/mark-notes.ts';

export const noteMessages = translated(
  english,
  import.meta.glob('../../locales/*/mark-notes.ts', { eager: true }),
);
