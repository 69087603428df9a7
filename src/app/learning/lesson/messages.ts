import { messages as english } from '../../locales/en/lesson.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/lesson.ts', { eager: true }),
);
