/** The functions that opening and saving need from higher layers. page/parts.ts provides them. */
import type { LessonModule, SessionFile } from '../../worker/protocol.ts';
import { Slot } from './slot.svelte.ts';

interface SessionParts {
  /** Returns undefined if there is no such lesson, or if it cannot be downloaded. */
  readonly fetchLesson: (id: string) => Promise<LessonModule | undefined>;
  readonly reportMissingLesson: (id: string) => Promise<void>;
  /** Gives a lesson the work on its other versions. Returns a notice if that work cannot continue. */
  readonly continueOtherVersions: (id: string) => Promise<string | undefined>;
  /** Stores what this tab has beside its session, such as an unfinished line. */
  readonly saveTabState: () => void;
  /** Without arguments, the session is an untouched cluster, which is not stored. */
  readonly restoreTabState: (key?: string, session?: SessionFile) => void;
  /** Opens a session, a result, an exam or a lesson pack. */
  readonly openFileText: (text: string, name: string) => Promise<void>;
  /** Downloads everything that the browser stores for the learner. */
  readonly exportProgress: () => Promise<void>;
  readonly importProgress: (file: File) => Promise<void>;
}

export const sessionParts = new Slot<SessionParts>();
