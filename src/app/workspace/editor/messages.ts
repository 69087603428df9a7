import { messages as english } from '../../locales/en/editor.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/editor.ts', { eager: true }),
);
