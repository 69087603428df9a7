/** Puts the cause of an error in YAML or JavaScript into words. */
import type { YamlCause } from '../../../worker/protocol.ts';
import { messages as englishJavaScript } from '../../locales/en/javascript-problems.ts';
import { messages as english } from '../../locales/en/yaml-problems.ts';
import { translated } from '../../locales/i18n.svelte.ts';
import type { JavaScriptCause } from './javascript/problem.ts';

const messages = translated(
  english,
  import.meta.glob('../../locales/*/yaml-problems.ts', { eager: true }),
);

const javaScriptMessages = translated(
  englishJavaScript,
  import.meta.glob('../../locales/*/javascript-problems.ts', { eager: true }),
);

/** Returns the explanation in the page's language. Backquotes mark code. */
export const explainYamlCause = (cause: YamlCause): string =>
  messages.current[cause.key](cause as never);

export const explainJavaScriptCause = (cause: JavaScriptCause): string =>
  javaScriptMessages.current[cause.key](cause as never);
