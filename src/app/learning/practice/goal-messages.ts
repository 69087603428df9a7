import { messages as english } from '../../locales/en/exam-goals.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export type GoalMessages = typeof english;

export const goalMessages = translated(
  english,
  import.meta.glob('../../locales/*/exam-goals.ts', { eager: true }),
);
