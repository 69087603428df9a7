import { messages as english } from '../../locales/en/help.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const helpMessages = translated(
  english,
  import.meta.glob('../../locales/*/help.ts', { eager: true }),
);

export type HelpTopic = keyof typeof english.manualTopics;
