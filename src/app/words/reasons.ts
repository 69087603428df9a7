/** Translates the reasons for API writes with a dictionary that must cover every reason. */
import type { Reason, ReasonArguments } from '../../worker/protocol.ts';

type ReasonDictionary = {
  readonly [Key in keyof ReasonArguments]: (...values: ReasonArguments[Key]) => string;
};

export type ReasonTranslator = (reason: Reason) => string;

export const createReasonTranslator =
  (dictionary: ReasonDictionary): ReasonTranslator =>
  ([key, ...values]) =>
    (dictionary[key] as (...values: unknown[]) => string)(...values);
