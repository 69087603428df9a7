import { messages as english } from '../../locales/en/image-card.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/image-card.ts', { eager: true }),
);
