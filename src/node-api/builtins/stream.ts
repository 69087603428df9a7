/** Completes the package `readable-stream`. */
import { Duplex, Stream, Writable } from 'stream';
import { missingFunctions } from '../errors.ts';

type Chunks = AsyncIterable<string | Uint8Array>;

Object.assign(Writable, missingFunctions('Writable.', 'fromWeb toWeb'));
Object.assign(Duplex, missingFunctions('Duplex.', 'fromWeb toWeb'));

async function buffer(source: Chunks): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of source) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

const text = async (source: Chunks): Promise<string> => (await buffer(source)).toString();

export const stream = Stream;
export const consumers = {
  ...missingFunctions('consumers.', 'blob'),
  buffer,
  text,
  json: async (source: Chunks): Promise<unknown> => JSON.parse(await text(source)),
  arrayBuffer: async (source: Chunks): Promise<ArrayBufferLike> => (await buffer(source)).buffer,
};
