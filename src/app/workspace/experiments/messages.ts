import { messages as english } from '../../locales/en/experiments.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/experiments.ts', { eager: true }),
);
