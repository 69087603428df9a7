import { messages as english } from '../../locales/en/clusters.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const clustersMessages = translated(
  english,
  import.meta.glob('../../locales/*/clusters.ts', { eager: true }),
);
