import type { Input } from '../../../worker/protocol.ts';
import { FILE_MAX } from '../../session/read-file.ts';
import { world } from '../../state/world.svelte.ts';

/** Whether the session, with this input added, can still be exported and opened again. */
export async function sessionHasRoomFor(input: Input): Promise<boolean> {
  const stored = JSON.stringify([await world.director?.export(), input]);
  return new Blob([stored]).size <= FILE_MAX * 0.9;
}
