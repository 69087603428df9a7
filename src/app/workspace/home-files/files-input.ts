import { type HomeFile, ImportError } from '../../../lib/file-import.ts';
import { type StoredFile, storingFiles } from '../../../lib/import/stored-files.ts';
import type { Input } from '../../../worker/protocol.ts';
import { sessionHasRoomFor } from './session-room.ts';

/** The page gets a turn after this many ms of compressing. */
const SLICE_MS = 30;

/** Returns the input that copies files. Throws an `ImportError` if the open session has no room for it. */
export async function inputFor(files: readonly HomeFile[]): Promise<Input> {
  const stored: StoredFile[] = [];
  let start = performance.now();
  for (const file of storingFiles(files)) {
    stored.push(file);
    if (performance.now() - start < SLICE_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    start = performance.now();
  }
  const input = { type: 'files', files: stored } as const;
  if (!(await sessionHasRoomFor(input))) throw new ImportError({ type: 'session-full' });
  return input;
}
