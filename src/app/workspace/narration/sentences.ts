import { messages as english } from '../../locales/en/narration.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const sentences = translated(
  english,
  import.meta.glob('../../locales/*/narration.ts', { eager: true }),
);
