import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/restore.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/restore.ts', { eager: true }),
);
