import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/learner-plan.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/learner-plan.ts', { eager: true }),
);
