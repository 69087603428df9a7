/**
 * The encodings that a user can choose for text that declares none. Kubarium never infers one from the
 * bytes: a short name in GBK is often valid UTF-8 too.
 */
import type { Language } from '../languages.ts';

export const encodings = [
  'utf-8',
  'gb18030',
  'big5',
  'shift_jis',
  'euc-kr',
  'windows-1252',
  'cp850',
  'macintosh',
  'windows-1250',
  'cp852',
  'windows-1251',
  'cp866',
] as const;

export type Encoding = (typeof encodings)[number];

const byLanguage: Readonly<Record<Language, Record<'text' | 'zip', Encoding>>> = {
  en: { text: 'windows-1252', zip: 'cp850' },
  zh: { text: 'gb18030', zip: 'gb18030' },
};

/** Returns the encodings that Windows uses in a language: for Excel's plain CSV, and for Explorer's zips. */
export const windowsEncodings = (language: Language): Record<'text' | 'zip', Encoding> =>
  byLanguage[language];
