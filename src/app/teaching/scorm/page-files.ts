/** Downloads the page's own files from the site that it runs on. */
import { isObject } from '../../../lib/json.ts';
import { type PageFileList, pageFileList } from '../../../lib/page-file-list.ts';
import { buildOf } from '../../updates/newer-release.ts';
import { scormMessages } from './messages.ts';

const connections = 6;

/** The page works without these files, and some hosts change them or leave them out. */
const isOptional = (path: string): boolean =>
  /^(manual\/|(sw\.js|manifest\.json|favicon\.svg)$)|\.(woff2?|ttf)$/.test(path);

/**
 * Passes each file to `onFile`, with the share of all bytes that has arrived. Rejects with a sentence
 * for the user if a file cannot be had.
 */
export async function downloadPageFiles(
  onFile: (path: string, bytes: Uint8Array, share: number) => void,
  signal: AbortSignal,
): Promise<void> {
  const list = await downloadList(signal);
  const total = Object.values(list.sizes).reduce((sum, size) => sum + size, 0);
  const queue = Object.entries(list.sizes).values();
  let done = 0;
  const work = async (): Promise<void> => {
    for (const [path, size] of queue) {
      // A second try gets past a stale copy in the browser's cache, and past a short outage.
      const bytes = await downloadChecked(path, list, { signal }).catch(() =>
        downloadChecked(path, list, { signal, cache: 'reload' }),
      );
      signal.throwIfAborted();
      done += size;
      if (bytes) onFile(path, bytes, done / total);
    }
  };
  await Promise.all(Array.from({ length: connections }, work));
}

async function downloadList(signal: AbortSignal): Promise<PageFileList> {
  const words = scormMessages.current;
  const { bytes } = await download(pageFileList, { signal, cache: 'no-cache' });
  const list = await new Response(bytes).json().catch(() => undefined);
  if (!isObject(list) || !isObject(list['sizes'])) throw new Error(words.noList(pageFileList));
  if (list['id'] !== buildOf(document)) throw new Error(words.updated);
  return list as unknown as PageFileList;
}

/** Returns undefined if the site lacks an optional file. */
async function downloadChecked(
  path: string,
  { id, sizes }: PageFileList,
  options: RequestInit,
): Promise<Uint8Array | undefined> {
  const words = scormMessages.current;
  const { status, bytes } = await download(path, options);
  if (isOptional(path)) return status === 200 ? bytes : undefined;
  if (status !== 200) throw new Error(words.status(path, status));
  // A site may add tags to the page.
  const isIntact = path.endsWith('.html')
    ? new TextDecoder().decode(bytes).includes(id)
    : bytes.length === sizes[path];
  if (!isIntact) throw new Error(words.changed(path));
  return bytes;
}

async function download(
  path: string,
  options: RequestInit,
): Promise<{ status: number; bytes: Uint8Array<ArrayBuffer> }> {
  try {
    const response = await fetch(encodeURI(path), options);
    return { status: response.status, bytes: new Uint8Array(await response.arrayBuffer()) };
  } catch {
    throw new Error(scormMessages.current.offline(path));
  }
}
