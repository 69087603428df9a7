/** The sentences that explain a mark. */
import { englishMarkNotes } from '../../../worker/for-lessons.ts';

export const messages = englishMarkNotes;
