import { messages as english } from '../../locales/en/deploy.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const deployMessages = translated(
  english,
  import.meta.glob('../../locales/*/deploy.ts', { eager: true }),
);
