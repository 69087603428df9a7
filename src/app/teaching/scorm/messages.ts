import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/scorm.ts';

export const scormMessages = translated(
  english,
  import.meta.glob('../../locales/*/scorm.ts', { eager: true }),
);
