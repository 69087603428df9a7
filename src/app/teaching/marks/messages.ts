import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/marks.ts';

export const markMessages = translated(
  english,
  import.meta.glob('../../locales/*/marks.ts', { eager: true }),
);
