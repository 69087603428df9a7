import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/traffic.ts';

export const trafficMessages = translated(
  english,
  import.meta.glob('../../locales/*/traffic.ts', { eager: true }),
);
