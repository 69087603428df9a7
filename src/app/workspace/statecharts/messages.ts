import { messages as english } from '../../locales/en/statecharts.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/statecharts.ts', { eager: true }),
);
