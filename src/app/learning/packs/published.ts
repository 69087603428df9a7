/** Downloads the lesson packs that are published beside the page. */
import { pageOptions } from '../../route/page-options.ts';
import { packMessages } from './messages.ts';

/** On a network that does not answer, the stored packs are used after this time. */
const timeoutMs = 20_000;

export type Download =
  | { readonly file: string; readonly text: string }
  | { readonly file: string; readonly problem: string; readonly isOffline?: true };

/** Downloads the packs that `packs.json` lists, and last the one that the address names. */
export async function downloadPublished(): Promise<Download[]> {
  const named = pageOptions.pack;
  const files = [
    ...(await listedFiles()).filter((file) => file !== named),
    ...(named ? [named] : []),
  ];
  return await Promise.all(files.map(download));
}

async function listedFiles(): Promise<string[]> {
  const list = await download('packs.json');
  try {
    const files: unknown = 'text' in list && JSON.parse(list.text);
    return Array.isArray(files) ? files.filter((file) => typeof file === 'string') : [];
  } catch {
    // Some servers answer every unknown address with a page.
    return [];
  }
}

async function download(file: string): Promise<Download> {
  try {
    const url = new URL(file, location.href);
    if (url.origin !== location.origin) return { file, problem: packMessages.current.otherServer };
    const response = await fetch(url, {
      cache: 'no-cache',
      signal: AbortSignal.timeout(timeoutMs),
    });
    if (!response.ok) return { file, problem: packMessages.current.status(response.status) };
    return { file, text: await response.text() };
  } catch {
    return { file, problem: packMessages.current.offline, isOffline: true };
  }
}
