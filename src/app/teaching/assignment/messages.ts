import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/assignment.ts';

export const assignmentMessages = translated(
  english,
  import.meta.glob('../../locales/*/assignment.ts', { eager: true }),
);
