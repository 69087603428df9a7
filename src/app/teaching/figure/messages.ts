import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/figure.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/figure.ts', { eager: true }),
);
