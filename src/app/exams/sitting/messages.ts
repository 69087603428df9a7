import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/exam-sitting.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/exam-sitting.ts', { eager: true }),
);
