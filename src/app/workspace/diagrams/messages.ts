import { messages as english } from '../../locales/en/diagrams.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/diagrams.ts', { eager: true }),
);
