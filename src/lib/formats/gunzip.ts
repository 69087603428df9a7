import { Gunzip } from 'fflate';
import { concatBytes } from '../../kernel/bytes.ts';
import { checkLimit } from '../../kernel/limits.ts';

const step = 8192;

/**
 * Decompresses in small steps, so that the limit applies before the memory is used. Throws a
 * LimitError that names `unit`, or fflate's error for damaged data.
 */
export function gunzipWithin(bytes: Uint8Array, maxBytes: number, unit: string): Uint8Array {
  const pieces: Uint8Array[] = [];
  let size = 0;
  const stream = new Gunzip((piece) => {
    size = checkLimit(size + piece.length, maxBytes, unit);
    pieces.push(piece);
  });
  for (let at = 0; at < bytes.length; at += step)
    stream.push(bytes.subarray(at, at + step), at + step >= bytes.length);
  return concatBytes(pieces);
}
