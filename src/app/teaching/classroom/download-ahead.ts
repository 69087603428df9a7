/**
 * Downloads all of the page's files into the browser's HTTP cache. A page on plain HTTP has no
 * service worker, and would otherwise need the server for each new lesson or command.
 */
import { request } from './request.ts';

const retryMs = 5_000;
/** The browser's other connections stay free for the page and for reports. */
const connections = 2;

const pause = () => new Promise((resolve) => setTimeout(resolve, retryMs));

/** Resolves when everything is cached. It goes on after a lost connection. */
export async function downloadAhead(): Promise<void> {
  let listed = await request<string[]>('GET', 'assets');
  for (; 'problem' in listed; listed = await request('GET', 'assets')) await pause();
  await (await import('../../learning/packs/library.svelte.ts')).library.load();
  const files = listed.value;
  const work = async (): Promise<void> => {
    for (let file = files.shift(); file !== undefined; file = files.shift()) {
      while (!(await download(file))) await pause();
    }
  };
  await Promise.all(Array.from({ length: connections }, work));
}

const download = (file: string): Promise<boolean> =>
  fetch(file)
    .then((response) => response.arrayBuffer())
    .then(
      () => true,
      () => false,
    );
