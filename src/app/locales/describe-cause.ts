import type { Guess } from '../../lib/guesses/guess.ts';
import type { Diagnosis } from '../../worker/protocol.ts';
import { describeDiagnosis, describeGuess } from './describe-message.ts';
import { helpTexts } from './help-texts.ts';

/** Puts a cause into words, in the page's language, with code in backquotes. */
export const describeCause = (diagnosis: Pick<Diagnosis, 'cause' | 'chain' | 'guess'>): string =>
  describeDiagnosis(diagnosis, helpTexts.current);

export const guessText = (guess: Guess): string => describeGuess(guess, helpTexts.current);
