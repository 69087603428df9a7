import { messages as english } from '../../locales/en/failed-request.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/failed-request.ts', { eager: true }),
);
