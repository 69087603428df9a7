import { messages as english } from '../../locales/en/encodings.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const encodingMessages = translated(
  english,
  import.meta.glob('../../locales/*/encodings.ts', { eager: true }),
);
