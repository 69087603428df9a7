import { messages as english } from '../../locales/en/what-if.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/what-if.ts', { eager: true }),
);
