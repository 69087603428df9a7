import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/on-call.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/on-call.ts', { eager: true }),
);
