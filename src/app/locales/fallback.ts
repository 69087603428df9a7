/** Completes translations with English, so that a language may lack any file or key. */
import { type Language, languageCodes } from '../../lib/languages.ts';

/** The type of an incomplete translation of `Messages`. */
export type Translation<Messages> = Messages extends
  | string
  | readonly unknown[]
  | ((...values: never[]) => unknown)
  ? Messages
  : { readonly [Key in keyof Messages]?: Translation<Messages[Key]> };

/** The result of `import.meta.glob` for one feature's file in every language's folder. */
export type LocaleFiles<File = { readonly messages: unknown }> = Readonly<Record<string, File>>;

export const fileOf = <File>(files: LocaleFiles<File>, language: Language): File | undefined =>
  Object.entries(files).find(([path]) => path.split('/').at(-2) === language)?.[1];

const isGroup = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the translation, with English for each key that it lacks at any depth. A list counts as one text. */
export function withFallback<Messages>(english: Messages, translation: unknown): Messages {
  if (!isGroup(english) || !isGroup(translation)) return (translation ?? english) as Messages;
  const merged: Record<string, unknown> = { ...english };
  for (const [key, text] of Object.entries(translation))
    merged[key] = withFallback(english[key], text);
  return merged as Messages;
}

/** Returns a feature's complete messages in each language. */
export const byLanguage = <Messages>(
  english: Messages,
  files: LocaleFiles,
): Readonly<Record<Language, Messages>> =>
  Object.fromEntries(
    languageCodes.map((code) => [code, withFallback(english, fileOf(files, code)?.messages)]),
  ) as Record<Language, Messages>;
