import { messages as english } from '../../locales/en/browser.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/browser.ts', { eager: true }),
);
