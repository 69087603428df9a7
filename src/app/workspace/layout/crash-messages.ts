import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/crash.ts';

export const crashMessages = translated(
  english,
  import.meta.glob('../../locales/*/crash.ts', { eager: true }),
);
