/** The console's notes about guesses. Each names the field of the description that corrects its guess. */
import type { NoteId } from '../notes/catalogue.ts';
import type { Note } from '../notes/format.ts';
import { type Guess, type Guesses, type GuessField, guessFields } from './guess.ts';

const noteIds: Partial<Record<keyof Guesses, NoteId>> = {
  skippedProgram: 'standInFailedAfterSkip',
  emptyOutput: 'standInFailedWithoutOutput',
  skippedWriter: 'standInSkippedWriter',
  failedProbe: 'standInProbeFailed',
  failedHook: 'standInHookFailed',
  skippedProbe: 'standInProbeSkipped',
  lowLimit: 'standInMemory',
  lowLimitForJava: 'standInJavaMemory',
  heapAboveLimit: 'standInHeap',
  memory: 'standInOutOfMemory',
  startTime: 'standInStartTime',
};

/** Returns undefined for a guess that only repeats what the user has just set. */
export function noteOfGuess(guess: Guess): Note | undefined {
  const id = noteIds[guess.is];
  const values =
    guess.is === 'skippedWriter'
      ? {
          ...guess,
          writer: `${/job|pod/.test(guess.role) ? guess.role : 'container'}/${guess.writer}`,
        }
      : guess;
  return id && ([id, values] as unknown as Note);
}

export const isGuessNote = (id: NoteId | undefined): boolean =>
  id === 'standInCallFailed' || Object.values(noteIds).some((each) => each === id);

/** Returns the field of an image's card that a note is about. */
export function fieldOfNote(id: NoteId): GuessField | undefined {
  if (/^standIn(Skipped|NoOutput|Handler|Serves|Completes)$|^built/.test(id)) return 'skipped';
  if (id === 'standInCallFailed') return guessFields.call;
  if (id === 'standInProbePasses' || id === 'standInNoProbe') return 'readiness';
  const [is] = Object.entries(noteIds).find(([, each]) => each === id) ?? [];
  return guessFields[is as keyof Guesses];
}
