import { messages as english } from '../../locales/en/diagram-statechart.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const statechartMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-statechart.ts', { eager: true }),
);
