/** The cache of recorded plays, which lets a changed goal or hint be checked without playing again. */
import { base64UrlOfBytes } from '../../lib/formats/base64.ts';
import { sha256 } from '../../lib/hashes/sha256.ts';
import type { Recording } from './recording.ts';

export interface CachedRecording {
  /**
   * The hash of the lesson when this was played. If the lesson is unchanged, the result is final.
   */
  readonly lessonHash: string;
  readonly recording: Recording;
  /** The hashes of both histories, if the solution was played twice. */
  readonly hashes?: readonly [string, string];
}

/** The recorded plays of one lesson, by a digest of everything that decides what happens in them. */
export interface PlayCache {
  find(key: string): readonly CachedRecording[];
  store(key: string, recordings: readonly CachedRecording[]): void;
  /** Stores the plays that were found or added, and drops the others. */
  save(): void;
}

/** A cache that stores nothing, so everything is played. */
export const noCache: PlayCache = { find: () => [], store: () => undefined, save: () => undefined };

/** Returns 22 characters of the SHA-256 of the arguments' JSON. Translation locks store these. */
export function digest(...parts: readonly unknown[]): string {
  const words = [...sha256(JSON.stringify(parts))];
  const bytes = words.flatMap((word) => [24, 16, 8, 0].map((shift) => (word >>> shift) & 255));
  return base64UrlOfBytes(Uint8Array.from(bytes)).slice(0, 22);
}
