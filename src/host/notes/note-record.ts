import type { NoteId } from '../../lib/notes/catalogue.ts';

/** A workload that has gone past a limit of Kubarium. */
export interface RunawayOrigin {
  readonly workload: string;
  /** The simulated time at which it began. */
  readonly since: number;
  /** The typed command that it belongs to, or 0. */
  readonly command: number;
}

/** The report of a note for the user's console. */
export type ConsoleNoteRecord = {
  readonly type: 'console-note';
  /** The note in English. */
  readonly text: string;
  readonly id?: NoteId;
  /** The part of a program's output that the note repeats. */
  readonly quote?: string;
  /** Set for a note that matters only after another one of the same series. */
  readonly series?: string;
  /** Set if the page offers to go back to before a workload began. */
  readonly runaway?: RunawayOrigin;
};
