import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/starting-points.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/starting-points.ts', { eager: true }),
);
