import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/classroom.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/classroom.ts', { eager: true }),
);
