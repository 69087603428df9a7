/** Stores what a reopened session shows before its replay has finished, and finds it again. */
import type { SessionFile } from '../../../worker/protocol.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { stall } from '../stall-recovery.ts';
import { world } from '../world.svelte.ts';
import { positionOf } from '../../session/playback-position.ts';
import { read, type ResumedSession, write } from '../../session/session-keeper.ts';
import { collectSnapshotParts } from '../../session/snapshot-parts.ts';
import { loadSnapshot, storeSnapshot } from '../../session/snapshot-store.ts';
import {
  decodeChecked,
  encodeChecked,
  historyHash,
  sessionAtSnapshot,
  type ViewSnapshot,
  wholeUpdateOf,
} from '../../session/view-snapshot.ts';
import { keeper, saver } from './saver.ts';

/** This tab's last snapshot. Session storage is written at once, also while the page closes. */
const SNAPSHOT_KEY = 'kubarium.picture';
/** A longer one would leave no room for the tab's other values. */
const TAB_LENGTH_MAX = 2_000_000;
/** Real ms between two snapshots of a session that only plays. */
const PLAYING_MS = 8_000;
/** The largest share of the page's time that snapshots may take. */
const TIME_SHARE = 0.005;

/** This chunk's URL. Views differ between builds, so only the same build reads a snapshot. */
const format = import.meta.url;

let last = { state: '', until: 0, savedAt: 0, costMs: 0 };

// Earlier releases kept a snapshot in local storage, whose quota the learner's progress needs.
if (read('local', SNAPSHOT_KEY)) write('local', SNAPSHOT_KEY, '');

/** Returns a session's snapshot, and the session at its time. */
export async function findSnapshot(
  session: SessionFile,
  { slot: { key, stored }, left }: ResumedSession,
): Promise<{ readonly session: SessionFile; readonly snapshot: ViewSnapshot } | undefined> {
  const storedUntil = (left && stored ? stored.session : session).until;
  for (const load of [() => read('session', SNAPSHOT_KEY), () => loadSnapshot(key)]) {
    const snapshot = decodeChecked(await load(), format) as ViewSnapshot | undefined;
    const query = { key, session, storedUntil, leftAt: left?.savedAt };
    const found = snapshot && sessionAtSnapshot(snapshot, query);
    if (!snapshot || !found) continue;
    // This build has been here before, so its fonts are cached. Loading them later would move the text.
    void import('../../ui/fonts.css');
    return { session: found, snapshot };
  }
  return undefined;
}

/** Whether the page shows the history that is stored. */
function showsStoredHistory(): boolean {
  const isReplaying = world.playback.isSeeking && !world.playback.isKept;
  return lifecycle.isOpen && !isReplaying && !saver.hasUnsavedWork && !stall.isStalled;
}

/** Stores a snapshot of the open session if it is being left, or if one is due. */
export function saveSnapshot(isLeaving: boolean): void {
  const { key, stored } = keeper.slot ?? {};
  if (key === undefined || stored === undefined || !showsStoredHistory()) return;
  const position = positionOf(world, false);
  // The page lags behind a playing world by a frame.
  const until = Math.max(position.until, stored.session.until);
  const at = position.now < position.until ? position.now : undefined;
  const parts = collectSnapshotParts();
  const state = JSON.stringify([key, stored.savedAt, at, position.isPaused, parts.editor]);
  const savedAt = Date.now();
  const age = savedAt - last.savedAt;
  const isDue = state !== last.state || (until !== last.until && age >= PLAYING_MS);
  if (!isLeaving && !(isDue && age * TIME_SHARE >= last.costMs)) return;
  const { isKept: _isKept, isResting: _isResting, ...playback } = world.playback;
  const snapshot: ViewSnapshot = {
    ...parts,
    key,
    history: historyHash(stored.session),
    until,
    at,
    savedAt,
    update: { ...wholeUpdateOf(world), openFiles: world.openFiles },
    playback: { ...playback, isPlaying: false, factor: 0, isSeeking: true },
    furthestTraffic: at === undefined ? undefined : world.furthestTraffic,
  };
  const text = encodeChecked(snapshot, format);
  write('session', SNAPSHOT_KEY, isLeaving && text.length <= TAB_LENGTH_MAX ? text : '');
  void storeSnapshot(key, text);
  last = { state, until, savedAt, costMs: Date.now() - savedAt };
}
