import type { Diagnosis } from '../../worker/protocol.ts';
import { describeDiagnosis } from './describe-message.ts';
import { helpTexts } from './help-texts.ts';

/** Puts a cause into words, in the page's language, with code in backquotes. */
export const describeCause = (diagnosis: Pick<Diagnosis, 'cause' | 'chain'>): string =>
  describeDiagnosis(diagnosis, helpTexts.current);
