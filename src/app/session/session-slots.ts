/** Finds the stored session to open, and the key under which to save it. */
import type { SessionFile } from '../../worker/protocol.ts';
import { lessonOf } from './check.ts';
import {
  FOREIGN_KEY_PREFIX,
  isBestKey,
  LESSON_KEY_PREFIX,
  lessonOfKey,
  newKeyLike,
  SANDBOX_KEY_PREFIX,
} from './session-keys.ts';
import { loadSessions, type StoredSession } from './store.ts';
import { continues, hasWork } from './work.ts';

/** The place of an open session in the store. A save changes it. */
export interface SessionSlot {
  key: string;
  /** The session as this tab last read or wrote it. */
  stored?: StoredSession | undefined;
  /** Whether another tab has the key's lock. This tab's first change then gets a new key. */
  isTaken?: Promise<boolean> | undefined;
  /** Whether this tab has changed a draft, which counts as such a change. */
  hasChangedDrafts?: boolean;
}

/** Returns an empty slot of the same kind as a key. */
export const newSlot = (like = SANDBOX_KEY_PREFIX): SessionSlot => ({ key: newKeyLike(like) });

export const slotOf = async (key: string): Promise<SessionSlot> => ({
  key,
  stored: (await loadSessions(key)).get(key),
});

/** Returns the learner's own sessions of a lesson and its best result, the latest work first. */
export async function sessionsOfLesson(lesson: string): Promise<[string, StoredSession][]> {
  return [...(await loadSessions(LESSON_KEY_PREFIX + lesson))]
    .filter(([key]) => lessonOfKey(key) === lesson)
    .toSorted(([, a], [, b]) => b.workedAt - a.workedAt);
}

/** Returns the session of a lesson in which the learner worked last, in whichever tab. */
export async function slotOfLesson(lesson: string): Promise<SessionSlot> {
  const [key, stored] = (await sessionsOfLesson(lesson)).find(([each]) => !isBestKey(each)) ?? [];
  return { key: key ?? LESSON_KEY_PREFIX + lesson, stored };
}

/**
 * Returns a new slot for a session from a link or a file. A lesson's session is the learner's own if
 * this browser has all its work, or if nobody has started the lesson, here or in the session.
 */
export async function slotForImport(session: SessionFile): Promise<SessionSlot> {
  const lesson = lessonOf(session);
  if (lesson === undefined) return newSlot();
  const own = (await sessionsOfLesson(lesson)).map(([, stored]) => stored.session);
  const isKnown = (history: SessionFile): boolean =>
    own.flatMap(historiesOf).some((each) => continues(each, history));
  const isOwn = hasWork(session) ? historiesOf(session).every(isKnown) : !own.some(hasWork);
  return newSlot(isOwn ? LESSON_KEY_PREFIX + lesson : FOREIGN_KEY_PREFIX);
}

/** Returns a session and each of its other branches, since the learner can switch to them. */
function historiesOf(session: SessionFile): SessionFile[] {
  const id = lessonOf(session) ?? '';
  const branches: SessionFile['branches'] = Array.isArray(session?.branches)
    ? session.branches
    : [];
  return [
    session,
    ...branches.map(({ inputs, moves = [] }) => ({ ...session, inputs, lesson: { id, moves } })),
  ];
}
