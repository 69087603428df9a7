import { messages as english } from '../../locales/en/diagnosis.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const diagnosisMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagnosis.ts', { eager: true }),
);
