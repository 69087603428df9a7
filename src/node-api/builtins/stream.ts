/** Completes the package `readable-stream`. */
import { Duplex, Readable, Stream, Writable } from 'stream';
import { missingFunctions } from '../errors.ts';

type Chunks = AsyncIterable<string | Uint8Array>;

Object.assign(Writable, missingFunctions('Writable.', 'fromWeb toWeb'));
Object.assign(Duplex, missingFunctions('Duplex.', 'fromWeb toWeb'));
Object.assign(Readable, {
  fromWeb: (source: Chunks, options?: object): Readable =>
    Readable.from(source, { objectMode: false, ...options }),
  toWeb: (source: Chunks): unknown => ReadableStream.from(source),
});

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
