import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/handout.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/handout.ts', { eager: true }),
);
