import { messages as english } from '../../locales/en/visitor-flows.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const messages = translated(
  english,
  import.meta.glob('../../locales/*/visitor-flows.ts', { eager: true }),
);
