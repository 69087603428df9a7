import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/daily.ts';

export const dailyMessages = translated(
  english,
  import.meta.glob('../../locales/*/daily.ts', { eager: true }),
);
