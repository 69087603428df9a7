import { translated } from '../locales/i18n.svelte.ts';
import { messages as english } from '../locales/en/storage.ts';

export const storageMessages = translated(
  english,
  import.meta.glob('../locales/*/storage.ts', { eager: true }),
);
