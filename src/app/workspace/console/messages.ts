import { messages as english } from '../../locales/en/console.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/console.ts', { eager: true }),
);
