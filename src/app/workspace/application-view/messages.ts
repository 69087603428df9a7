import { messages as english } from '../../locales/en/application.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/application.ts', { eager: true }),
);
