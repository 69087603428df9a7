import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/packs.ts';

export const packMessages = translated(
  english,
  import.meta.glob('../../locales/*/packs.ts', { eager: true }),
);
