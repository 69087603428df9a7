import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/catalogue.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/catalogue.ts', { eager: true }),
);
