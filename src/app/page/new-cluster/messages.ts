import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/new-cluster.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/new-cluster.ts', { eager: true }),
);
