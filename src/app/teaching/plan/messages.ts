import { messages as english } from '../../locales/en/plan-editor.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const editorMessages = translated(
  english,
  import.meta.glob('../../locales/*/plan-editor.ts', { eager: true }),
);
