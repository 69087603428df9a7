import { messages as english } from '../../locales/en/holds.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/holds.ts', { eager: true }),
);
