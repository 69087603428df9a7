import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/inspector.ts';

export const inspectorMessages = translated(
  english,
  import.meta.glob('../../locales/*/inspector.ts', { eager: true }),
);
