import { messages as english } from '../../locales/en/fleet.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const fleetMessages = translated(
  english,
  import.meta.glob('../../locales/*/fleet.ts', { eager: true }),
);
