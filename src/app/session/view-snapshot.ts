/** A snapshot of a session's views. A returning user reads it while the session is replayed. */
import { fnv1a } from '../../kernel/fnv.ts';
import type { SceneModel } from '../../scene/model.ts';
import type {
  SessionFile,
  TerminalText,
  UpdateMessage,
  ViewUpdate,
} from '../../worker/protocol.ts';
import type { Traffic } from './traffic.ts';
import type { SnapshotParts } from './snapshot-parts.ts';

/** About as many characters of a terminal, and ticks, as a replay delivers. */
const TEXT_MAX = 200_000;
const TICKS_MAX = 10_000;
/** After a crash, a session resumes from a snapshot that is at most this many real ms older. */
const AGE_MAX_MS = 15_000;

export interface ViewSnapshot extends UpdateMessage, SnapshotParts {
  /** The stored session's key, and its `historyHash`. */
  readonly key: string;
  readonly history: number;
  /** The end of the session, and the time that was shown if that is earlier. */
  readonly until: number;
  readonly at?: number | undefined;
  /** Real ms since 1970. */
  readonly savedAt: number;
  /** The traffic after the time that was shown. */
  readonly furthestTraffic?: Traffic | undefined;
}

interface ShownViews {
  readonly model: SceneModel;
  readonly terminalTexts: readonly TerminalText[];
  readonly traffic: Traffic;
  readonly lesson: ViewUpdate['lesson'];
  readonly browser: ViewUpdate['browser'];
}

/** Returns the page's state as one update. */
export function wholeUpdateOf(shown: ShownViews): ViewUpdate {
  const { model, terminalTexts, traffic, lesson, browser } = shown;
  const { now, machines, pods, owners, services, flights, ticks, story, notSimulated } = model;
  return {
    now,
    reset: true,
    machines: [...machines.values()],
    hollowNodes: [...model.hollowNodes.values()],
    pods: [...pods.values()],
    owners: [...owners.values()],
    services: [...services.values()],
    cards: [...model.cards.values()],
    removed: [],
    flights,
    ticks: ticks.slice(-TICKS_MAX),
    story,
    notSimulated,
    terminals: terminalTexts.map((each) => ({ ...each, text: each.text.slice(-TEXT_MAX) })),
    ...(traffic.streams.length > 0 && { traffic }),
    ...(lesson && { lesson }),
    ...(browser && { browser }),
  };
}

/** Hashes everything that decides the history of a session's current branch. */
export const historyHash = ({ world, seed, epoch, inputs, lesson }: SessionFile): number =>
  fnv1a(JSON.stringify([world, seed, epoch, inputs, lesson]));

/** A session that is about to be opened. */
export interface SnapshotQuery {
  readonly key: string;
  readonly session: SessionFile;
  /** Its end when it was stored, and the real time at which the page saved its later end. */
  readonly storedUntil: number;
  readonly leftAt?: number | undefined;
}

/**
 * Returns the session at the time of a snapshot, or undefined if the snapshot is not of it. A session
 * that was playing without input may continue from a slightly different end.
 */
export function sessionAtSnapshot(
  snapshot: Pick<ViewSnapshot, 'key' | 'history' | 'until' | 'at' | 'savedAt'>,
  { key, session, storedUntil, leftAt = Infinity }: SnapshotQuery,
): SessionFile | undefined {
  if (snapshot.key !== key || snapshot.history !== historyHash(session)) return undefined;
  const { until, at, savedAt } = snapshot;
  if (until === session.until && (at ?? until) === (session.at ?? until)) return session;
  if ((at ?? session.at) !== undefined || until < storedUntil) return undefined;
  return until > session.until || leftAt - savedAt <= AGE_MAX_MS
    ? { ...session, until }
    : undefined;
}

/** Returns a value's JSON after a checksum, which also covers the name of its format. */
export function encodeChecked(value: unknown, format: string): string {
  const json = JSON.stringify(value);
  return `${fnv1a(json, fnv1a(format))} ${json}`;
}

/** Returns undefined if the text is damaged or has another format. */
export function decodeChecked(text: unknown, format: string): unknown {
  if (typeof text !== 'string') return undefined;
  const json = text.slice(text.indexOf(' ') + 1);
  return text.startsWith(`${fnv1a(json, fnv1a(format))} `) ? JSON.parse(json) : undefined;
}
