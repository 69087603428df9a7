/** Why a session could not be opened, in the reader's language. */
import type { SessionProblem } from '../../worker/protocol.ts';
import type { Words } from './en.ts';
import { words } from './index.svelte.ts';

export function refusalText(refusal: SessionProblem, from: 'link' | 'file', world = ''): string {
  const now: Words = words.now;
  if (refusal.error === 'unknown-world') {
    const { available = [] } = refusal;
    return now.unknownWorld(world) + (available.length > 0 ? now.availableWorlds(available) : '');
  }
  if (refusal.error === 'too-large') return now.tooLarge(refusal.detail);
  if (refusal.error === 'other-version') return from === 'link' ? now.linkVersion : now.fileVersion;
  const { place } = refusal;
  if (from === 'link') return now.linkDamaged;
  return place === undefined ? now.fileDamaged : now.fileBroken(place.line, place.column);
}
