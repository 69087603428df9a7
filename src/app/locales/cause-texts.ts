import type { ChainLink } from '../../worker/protocol.ts';

/** A text for each cause, with code in backquotes. `at` is the object that has the cause. */
export type CauseTexts<Causes> = {
  readonly [Is in keyof Causes]: (values: Causes[Is], at: ChainLink) => string;
};
