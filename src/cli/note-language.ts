/** Chooses the language of Kubarium's notes on the command line. */
import { messages as en } from '../app/locales/en/notes.ts';
import { messages as zh } from '../app/locales/zh/notes.ts';
import { isLanguage, type Language, languageCodes, preferredLanguage } from '../lib/languages.ts';
import type { NoteTranslation } from '../lib/notes/format.ts';
import { UsageError } from './command.ts';

const translations: Partial<Record<Language, NoteTranslation>> = { zh };

/** Returns the language of `--lang`, or else that of the locale. */
export function languageFor(flag: string | undefined, env: NodeJS.ProcessEnv): Language {
  const language =
    flag ?? preferredLanguage([env['LC_ALL'] || env['LC_MESSAGES'] || env['LANG'] || '']);
  if (!isLanguage(language)) throw new UsageError(`--lang must be ${languageCodes.join(' or ')}`);
  return language;
}

export const noteTranslationFor = (
  flag: string | undefined,
  env: NodeJS.ProcessEnv,
): NoteTranslation => translations[languageFor(flag, env)] ?? en;
