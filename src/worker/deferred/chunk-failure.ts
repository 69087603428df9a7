/**
 * Records that a chunk could not be loaded. Simulated programs catch exceptions, so a world may have
 * continued incorrectly since then. The director discards it, fetches all chunks and replays the history.
 */
export const chunkLoad = { hasFailed: false };

export class ChunkLoadError extends Error {
  override readonly name = 'ChunkLoadError';

  constructor() {
    super('a part of the program could not be loaded');
  }
}

export function failChunkLoad(): never {
  chunkLoad.hasFailed = true;
  throw new ChunkLoadError();
}

export function throwIfChunkLoadFailed(): void {
  if (chunkLoad.hasFailed) throw new ChunkLoadError();
}
