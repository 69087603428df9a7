import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/exam-review.ts';

export const reviewMessages = translated(
  english,
  import.meta.glob('../../locales/*/exam-review.ts', { eager: true }),
);
