/** Keeps each history of a stored session on the revision of the simulation that played it. */
import {
  currentRevision,
  revisionKey,
  revisions,
  originalRulesKey,
  revisionOf,
} from '../lib/corrections.ts';
import { baseRelease, minorOf } from '../lib/kubernetes/releases.ts';
import { minorOfWorld, versionOfWorld } from '../lib/kubernetes/world-name.ts';
import type { SavedBranch, SessionFile, SavedState } from './session-file.ts';
import { isRevisionInput } from './revision-input.ts';

export const revisionOfSavedState = ({ revision = revisions.cd656bc }: SavedState): number =>
  revision;

/** Adds an earlier revision to each history's book, which all of its engines and later branches get. */
export function pinRevisions(session: SessionFile): SessionFile {
  const saved = session.revision ?? inferRevision(session);
  const pin = <History extends SessionFile | SavedBranch>(history: History): History => {
    const revision = history.record === undefined ? saved : revisionOfSavedState(history.record);
    if (revision >= currentRevision && history.book === undefined) return history;
    const book = {
      ...(revision < currentRevision && { [revisionKey]: String(revision) }),
      ...history.book,
    };
    // A later release adds the key before it continues a history. So only 1.2.0 raised one without it.
    const isOriginal =
      revisionOf(book) < revisions['1.1.0'] && !history.inputs.some(isRevisionInput);
    return { ...history, book: isOriginal ? { ...book, [originalRulesKey]: 'yes' } : book };
  };
  return { ...pin(session), ...(session.branches && { branches: session.branches.map(pin) }) };
}

/** Up to 1.0.0, only a saved state names a revision. Without one, the session's other fields date it. */
function inferRevision(session: SessionFile): number {
  const { world, lesson, book, branches = [] } = session;
  const savedStates = [session, ...branches].flatMap(({ record: savedState }) => savedState ?? []);
  if (savedStates.length > 0) return Math.max(...savedStates.map(revisionOfSavedState));
  const hasEditions = lesson?.moves.some(({ move }) => 'edition' in move);
  if (hasEditions || minorOfWorld(world) !== minorOf(baseRelease)) return revisions['1.0.0'];
  return revisions[lesson || book || versionOfWorld(world) ? '63f09cf5' : '37c7164'];
}
