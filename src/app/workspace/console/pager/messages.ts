import { messages as english } from '../../../locales/en/pager.ts';
import { translated } from '../../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../../locales/*/pager.ts', { eager: true }),
);
