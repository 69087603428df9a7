import { translated } from '../../../locales/i18n.svelte.ts';
import { messages as english } from '../../../locales/en/vim.ts';

export const vimMessages = translated(
  english,
  import.meta.glob('../../../locales/*/vim.ts', { eager: true }),
);
