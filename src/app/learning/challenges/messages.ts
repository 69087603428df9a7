import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/challenges.ts';

export const challengeMessages = translated(
  english,
  import.meta.glob('../../locales/*/challenges.ts', { eager: true }),
);
