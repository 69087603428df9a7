import { messages as english } from '../../locales/en/home-files.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const homeFileMessages = translated(
  english,
  import.meta.glob('../../locales/*/home-files.ts', { eager: true }),
);
