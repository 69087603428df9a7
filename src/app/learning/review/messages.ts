import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/repair-review.ts';

export const reviewWords = translated(
  english,
  import.meta.glob('../../locales/*/repair-review.ts', { eager: true }),
);
