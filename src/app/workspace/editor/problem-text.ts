/** Puts the cause of a YAML error into words. */
import type { YamlCause } from '../../../worker/protocol.ts';
import { messages as english } from '../../locales/en/yaml-problems.ts';
import { translated } from '../../locales/i18n.svelte.ts';

const messages = translated(
  english,
  import.meta.glob('../../locales/*/yaml-problems.ts', { eager: true }),
);

/** Returns the explanation in the page's language. Backquotes mark code. */
export const explainYamlCause = (cause: YamlCause): string =>
  messages.current[cause.key](cause as never);
