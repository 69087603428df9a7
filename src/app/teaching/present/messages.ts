import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/present.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/present.ts', { eager: true }),
);
