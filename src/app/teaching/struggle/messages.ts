import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/struggle.ts';

export const struggleMessages = translated(
  english,
  import.meta.glob('../../locales/*/struggle.ts', { eager: true }),
);
