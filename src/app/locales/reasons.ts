/** Translates the reasons for API writes with a dictionary that must cover every reason. */
import type { Reason, ReasonArguments } from '../../worker/protocol.ts';
import type { Language } from '../../lib/languages.ts';
import { messages as english } from './en/reasons.ts';
import { byLanguage } from './fallback.ts';

export type ReasonDictionary = {
  readonly [Key in keyof ReasonArguments]: (...values: ReasonArguments[Key]) => string;
};

const reasons = byLanguage(english, import.meta.glob('./*/reasons.ts', { eager: true }));

export const reasonText = ([key, ...values]: Reason, language: Language): string =>
  (reasons[language][key] as (...values: unknown[]) => string)(...values);
