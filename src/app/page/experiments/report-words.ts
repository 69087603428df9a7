import { messages as english } from '../../locales/en/test-report.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const reportWords = translated(
  english,
  import.meta.glob('../../locales/*/test-report.ts', { eager: true }),
);
