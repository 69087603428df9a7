import { messages as english } from './en/meanings.ts';
import { translated } from './i18n.svelte.ts';

export const meanings = translated<Readonly<Record<string, string>>>(
  english,
  import.meta.glob('./*/meanings.ts', { eager: true }),
);
